//! The lines of a card's log that are in sight.

use std::rc::Rc;

use crate::analysis::card_log::LogLine;

/// Returns the lines of a log that has room for `line_count` of them. They keep their order, but the line with the id `news` takes the
/// last place in sight if it would be below that.
pub(crate) fn with_news_in_sight(
    lines: &[Rc<LogLine>],
    news: Option<u64>,
    line_count: usize,
) -> Vec<&Rc<LogLine>> {
    let mut ordered: Vec<&Rc<LogLine>> = lines.iter().collect();
    let last_in_sight = line_count.saturating_sub(1);
    let place = lines.iter().position(|line| Some(line.id()) == news);
    if let Some(place) = place.filter(|place| *place > last_in_sight) {
        ordered[last_in_sight..=place].rotate_right(1);
    }
    ordered
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::analysis::snapshot::Snapshotter;
    use crate::message::NodeId;
    use crate::test_support::played;

    #[test]
    fn the_news_takes_the_last_place_in_sight_and_no_line_is_lost() {
        let run = played("new 5\nrun 20s");
        let snapshot = Snapshotter::default().snapshot(&run);
        let mut reader = crate::page::cards::contents::CardReader::default();
        reader.update_cards(&run, &snapshot, &[], false, None);
        let lines = reader.cards().get(NodeId(8001)).expect("a card").log[..4].to_vec();

        let order = |news: usize, line_count| {
            let ordered = with_news_in_sight(&lines, Some(lines[news].id()), line_count);
            let place = |line| lines.iter().position(|other| other == line);
            ordered.into_iter().filter_map(place).collect::<Vec<_>>()
        };
        assert_eq!(order(2, 1), [2, 0, 1, 3]);
        assert_eq!(order(3, 2), [0, 3, 1, 2]);
        assert_eq!(order(1, 2), [0, 1, 2, 3]);
    }
}
