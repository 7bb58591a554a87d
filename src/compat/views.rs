//! The released module `views`.

pub mod band {
    pub use crate::display::spread::band::{
        Band, CoverageCurve as Course, ResilienceCurve as Aftermath, ResiliencePoint as Left,
    };
}
pub mod caption {
    pub use crate::display::caption::{
        CommandSource as Giver, YOU, command_caption, command_caption as done, mistake,
        paused_caption, paused_caption as standing,
    };
}
pub mod chart {
    pub use crate::display::chart::{
        Caption, Chart, Counted, Plot, Rows, STYLE, caption, counted, csv, drawn, keys, messages,
        pair, ranking, share, sheet,
    };
    pub mod contest {
        pub use crate::display::chart::protocol_comparison::{Mark, contest};
    }
    pub mod sweep {
        pub use crate::display::chart::sweep::{SweepPoint as Tried, sweep, up_to};
    }
    pub mod tree {
        pub use crate::display::chart::tree::{Across, Drawn, hops, sheet};
    }
    pub mod views {
        pub use crate::display::chart::overlay::{aftermath_table, costs_table};
    }
    pub mod watch {
        pub use crate::display::chart::detection::{
            Table, alarms_table, detection_table, doubt_table,
        };
    }
}
pub mod crowd {
    pub use crate::compat::crowd_grid::{LENS, PICTURE};
    pub use crate::display::crowd::{CHART, Crowd, curves};
}
pub mod curves {
    pub use crate::display::spread::{
        BARS_MAX, Bar, Bin, ChartInputs as Wanted, Cost, Curves, FalseAlarms as Alarms, LOADS_MAX,
        NodeCount, Ranking, Readout, bars, costs, nice, stretch,
    };
}
pub mod detection {
    pub use crate::analysis::detection::{
        Absence, Absences, Detection, Failure, Known, Stage, SuspicionCurve as Doubted, Way,
        by_when, span,
    };
}
pub mod figures {
    pub use crate::analysis::rumor_metrics::{RumorMetrics as Figures, RumorTracker as Telling};
}
pub mod geometry {
    pub use crate::compat::functions::{density, tight_rows};
    pub use crate::display::geometry::{
        Area, Cluster, DISC, Density, Direction, GAP, HALO, LevelName, NAME_BELOW, NAMES_BELOW_MAX,
        RIM, Seat, Seating, Size, Spot, Viewport as Lens, ZOOM_MAX, away_from_line, between_discs,
        columns, cross, distance, nearest_gap, on_circle, oval, put_place, put_px, px, ring, side,
    };
}
pub mod ink {
    pub use crate::display::raster::{Colour, MarkStyle as Look, Raster as Ink, colour};
}
pub mod lanes {
    pub use crate::display::messages::{
        Arrangement, Aspect, Event, EventStep, INVOLVED_MAX, Idle, LANES_MAX, LINES_MAX, Lane,
        LaneLog, LaneOptions as Look, LaneOrder, LaneSeat, Lanes, MessageLine,
        MessageOutcome as Outcome, Plan, REPEATS_MAX, RUMORS_MAX, Range, SPANS, TOLD_MAX, Tint,
        Zoom, event, followed, is_of, lanes, sheet, step, ticks, window, zoomed,
    };
}
pub mod layout {
    pub use crate::compat::functions::{circle, letters};
    pub use crate::display::layout::{
        CIRCLE_MAX, Force, LARGE_TEXT, LEVEL_NAMES_MAX, Layout, SLICE, circular, components, grid,
        groups, settled,
    };
}
pub mod matrix {
    pub use crate::display::knowledge::{
        Cell, Column, Matrix, MatrixRow, RowOrder, SHEET_MAX, Topic, matrix, said, sheet,
    };
}
pub mod measures {
    pub use crate::analysis::measures::{MEASURES, Measure, Unit, Values, rows};
}
pub mod moving {
    pub use crate::display::animation::{Animation as Moving, Subscription as Watching};
}
pub mod narration {
    pub use crate::analysis::narration::{
        LogRow, MessageOutcomes as RunAccount, Narrator, Tone, past_tense as deed, told_apart,
    };
    pub use crate::base::english::{capital, counted, grouped, listed, percent, whole};
    use crate::base::time::{SimTime, seconds};
    use crate::protocol::{Dissemination, Membership};

    /// Returns a sentence with its time first: `At 1.200 s ada was frozen.`
    #[must_use]
    pub fn timed(at: SimTime, sentence: &str) -> String {
        // These beginnings become lower case after the time; names keep their case.
        let protocols = [Dissemination::ALL, Membership::ALL].into_iter().flatten();
        let packets = protocols.flat_map(|about| about.kinds);
        let packets = packets.filter_map(|kind| kind.says.split("{}").next());
        let beginnings = ["you ", "schedule ", "the recording ", "the scenario "]
            .into_iter()
            .chain(packets);
        let lowered = beginnings
            .filter(|begins| !begins.is_empty())
            .find_map(|begins| {
                Some(format!(
                    "{begins}{}",
                    sentence.strip_prefix(&*capital(begins))?
                ))
            });
        format!(
            "At {} {}",
            seconds(at),
            lowered.as_deref().unwrap_or(sentence)
        )
    }
}
pub mod pointing {
    pub use crate::display::highlight::{
        Highlights as Lit, MESSAGES_MAX, Pointed, SEARCHED_MAX, named_in,
    };
}
pub mod prediction {
    pub use crate::analysis::prediction::{Prediction, TheoryKind, predict};
}
pub mod sheet {
    pub use crate::display::svg::{PIXELS_MAX, Shape, Svg as Sheet, escaped};
}
pub mod snapshot {
    pub use crate::compat::flight::flight;
    pub use crate::display::snapshot::{
        ACCOUNTS_MAX, Account, Amount, BookRow, COLOURS_MAX, COMMANDS_MAX, Change, Dot,
        FLIGHT_ROWS_MAX, Fault, FaultBadge as Sign, FlightDetail, FlightRow, Frame, HealthView,
        InvariantResult as Standing, Islands, Knowledge, LAST, LINKS_LISTED_MAX, LinkMark,
        LinkTraffic as LinkBudget, LogFilter, LogRow, NODES_LISTED_MAX, NodeTraffic as NodeBudget,
        NodeView, PeerView, Preview as Rehearsal, SPANS_LISTED_MAX, ScheduleView, Snapshot,
        Snapshotter as Camera, Snapshotter, Status, Summary, Tone, TrafficView as Budget, WayMark,
        bytes, caption, flights, frame, happened, log, preview as rehearse, progress, seconds,
        story, traffic as budget,
    };
}
pub mod spread {
    pub use crate::analysis::spread::{
        BegunRumor, CurveStep, Delivery, RUMORS_MAX, RumorCost, Rumors, Spread,
        SpreadEvent as Happening, in_flight,
    };
}
pub mod stuck {
    pub use crate::analysis::diagnosis::goals::stuck;
}
pub mod theory {
    pub use crate::analysis::theory::{
        BIRTH_NODES_MAX, BirthProcess as Birth, flood, flood_messages, growth, logistic, serf,
        survivors,
    };
}
pub mod tree {
    pub use crate::display::messages::tree::{
        DRAWN_MAX, FERTILE, Heard, NAMED_MAX, Numbers, REPEATS_MAX, Tree, TreeLayout, TreeSeat,
    };
}
pub mod why {
    pub use crate::analysis::why::{Answer, Cause, Chance, Hop, why, why_alive, why_doubted};
}
