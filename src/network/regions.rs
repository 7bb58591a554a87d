//! The 19 largest cities of the world, and latencies between them by distance.
//!
//! Each region has a share of the nodes equal to its share of the people, by *The World's Cities in 2018* (United
//! Nations). A round trip takes 4 ms plus 1 ms per 75 km, as in the simulator used to test Corrosion; the latency one
//! way is half of it.

use crate::base::time::Span;
use crate::message::NodeId;

/// A region that a node can be in: an index into `REGIONS`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Region(u8);

/// The regions, and their inhabitants in thousands.
#[rustfmt::skip]
const REGIONS: [(&str, u32); 19] = [
    ("Tokyo", 37_468), ("Delhi", 28_514), ("Shanghai", 25_582), ("SaoPaulo", 21_650), ("MexicoCity", 21_581), ("Cairo", 20_076), ("Mumbai", 19_980),
    ("Beijing", 19_618), ("Dhaka", 19_578), ("Osaka", 19_281), ("NewYork", 18_819), ("Karachi", 15_400), ("BuenosAires", 14_967), ("Chongqing", 14_838),
    ("Istanbul", 14_751), ("Kolkata", 14_681), ("Manila", 13_482), ("Lagos", 13_463), ("RioDeJaneiro", 13_293),
];

/// Great-circle distances from the row's region to the column's, in kilometres.
#[rustfmt::skip]
const DISTANCES_KM: [[u16; 19]; 19] = [
    [    0,  5838,  1758, 18535, 11307,  9565,  6723,  2092,  4884,   396, 10850,  6929, 18370,  3162,  8945,  5134,  2995, 13472, 18569],
    [ 5838,     0,  4247, 14428, 14659,  4429,  1147,  3780,  1420,  5483, 11756,  1095, 15791,  2845,  4551,  1303,  4755,  8085, 14070],
    [ 1758,  4247,     0, 18564, 12909,  8354,  5032,  1067,  3160,  1363, 11859,  5339, 19640,  1442,  7985,  3407,  1850, 12226, 18238],
    [18535, 14428, 18564,     0,  7432, 10219, 13774, 17599, 15658, 18759,  7686, 13354,  1675, 17272, 10583, 15428, 18378,  6374,   361],
    [11307, 14659, 12909,  7432,     0, 12369, 15645, 12459, 15097, 11680,  3359, 14867,  7392, 13912, 11427, 15275, 14220, 11065,  7683],
    [ 9565,  4429,  8354, 10219, 12369,     0,  4358,  7545,  5844,  9308,  9023,  3562, 11813,  7120,  1237,  5697,  9177,  3913,  9884],
    [ 6723,  1147,  5032, 13774, 15645,  4358,     0,  4744,  1887,  6347, 12538,   883, 14935,  3590,  4809,  1654,  5128,  7621, 13414],
    [ 2092,  3780,  1067, 17599, 12459,  7545,  4744,     0,  3019,  1781, 10990,  4862, 19267,  1459,  7056,  3267,  2848, 11456, 17322],
    [ 4884,  1420,  3160, 15658, 15097,  5844,  1887,  3019,     0,  4499, 12662,  2371, 16774,  1724,  5947,   251,  3361,  9415, 15297],
    [  396,  5483,  1363, 18759, 11680,  9308,  6347,  1781,  4499,     0, 11104,  6577, 18746,  2775,  8744,  4748,  2666, 13221, 18699],
    [10850, 11756, 11859,  7686,  3359,  9023, 12538, 10990, 12662, 11104,     0, 11686,  8526, 12201,  8070, 12746, 13673,  8473,  7759],
    [ 6929,  1095,  5339, 13354, 14867,  3562,   883,  4862,  2371,  6577, 11686,     0, 14696,  3926,  3936,  2186,  5727,  7047, 12995],
    [18370, 15791, 19640,  1675,  7392, 11813, 14935, 19267, 16774, 18746,  8526, 14696,     0, 18491, 12245, 16523, 17790,  7916,  1967],
    [ 3162,  2845,  1442, 17272, 13912,  7120,  3590,  1459,  1724,  2775, 12201,  3926, 18491,     0,  6926,  1973,  2227, 10908, 16915],
    [ 8945,  4551,  7985, 10583, 11427,  1237,  4809,  7056,  5947,  8744,  8070,  3936, 12245,  6926,     0,  5854,  9113,  4598, 10278],
    [ 5134,  1303,  3407, 15428, 15275,  5697,  1654,  3267,   251,  4748, 12746,  2186, 16523,  1973,  5854,     0,  3542,  9216, 15068],
    [ 2995,  4755,  1850, 18378, 14220,  9177,  5128,  2848,  3361,  2666, 13673,  5727, 17790,  2227,  9113,  3542,     0, 12747, 18110],
    [13472,  8085, 12226,  6374, 11065,  3913,  7621, 11456,  9415, 13221,  8473,  7047,  7916, 10908,  4598,  9216, 12747,     0,  6025],
    [18569, 14070, 18238,   361,  7683,  9884, 13414, 17322, 15297, 18699,  7759, 12995,  1967, 16915, 10278, 15068, 18110,  6025,     0],
];

impl Region {
    /// Returns the region of a node. Nodes with successive numbers are distributed like the world's inhabitants.
    #[must_use]
    pub(crate) fn of(node: NodeId) -> Self {
        // Multiples of the golden ratio fill the circle evenly, however many there are.
        const GOLDEN: u32 = 2_654_435_769;
        let population: u64 = REGIONS.iter().map(|(_, people)| u64::from(*people)).sum();
        let mut at = (u64::from(node.0.wrapping_mul(GOLDEN)) * population) >> 32;
        let index = REGIONS.iter().position(|(_, people)| {
            let is_here = at < u64::from(*people);
            at = at.saturating_sub((*people).into());
            is_here
        });
        Self(index.unwrap_or(0) as u8)
    }

    /// Returns its name, in one word.
    pub(crate) fn name(self) -> &'static str {
        REGIONS[self.0 as usize].0
    }

    /// Returns the latency from this region to another: half the round trip.
    pub(crate) fn latency_to(self, other: Self) -> Span {
        let distance = u64::from(DISTANCES_KM[self.0 as usize][other.0 as usize]);
        Span::from_micros((4_000 + distance * 1_000 / 75) / 2)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn regions_have_nodes_in_proportion_to_their_inhabitants() {
        let mut counts = [0; REGIONS.len()];
        (8_001..8_368).for_each(|id| counts[Region::of(NodeId(id)).0 as usize] += 1);
        // 367 nodes for 367 million people.
        for (count, (name, people)) in counts.iter().zip(REGIONS) {
            assert!(
                (f64::from(*count) - f64::from(people) / 1e3).abs() <= 2.0,
                "{name}: {count}"
            );
        }
    }

    #[test]
    fn latency_grows_with_distance_and_is_symmetric() {
        let at = |name| {
            Region(
                REGIONS
                    .iter()
                    .position(|(region, _)| *region == name)
                    .expect(name) as u8,
            )
        };
        let ms = |a, b| at(a).latency_to(at(b)).to_string();
        // 10,850 km: a round trip of 148.666 ms.
        assert_eq!(ms("Tokyo", "NewYork"), "74.333ms");
        assert_eq!(ms("Lagos", "Lagos"), "2ms");
        for (a, row) in DISTANCES_KM.iter().enumerate() {
            for (b, there) in row.iter().enumerate() {
                assert_eq!(*there, DISTANCES_KM[b][a]);
                assert_eq!(*there == 0, a == b);
            }
        }
    }
}
