//! The released modules of `components`.

pub mod answer {
    pub use crate::components::inspector::why::answer;
}
pub mod as_table {
    pub use crate::components::charts::as_table::{AsTable, AsTableProps};
}
pub mod budget_view {
    pub use crate::components::inspector::traffic::{BudgetView, BudgetViewProps};
}
pub mod caption {
    pub use crate::components::room::caption::caption;
}
pub mod card {
    pub use crate::components::room::card::{
        Card, CardProps, book_row, menu_below, side_class, who,
    };
}
pub mod cards {
    pub use crate::components::room::cards::{Cards, CardsProps};
}
pub mod command_bar {
    pub use crate::compat::frame::{CommandBar, CommandBarProps};
    pub use crate::components::room::command_bar::Echo;
}
pub mod compare_view {
    pub use crate::components::time::comparison::{CompareView, CompareViewProps};
}
pub mod contest_dialog {
    pub use crate::components::experiments::protocol_comparison::contest_dialog;
}
pub mod controls {
    pub use crate::components::widgets::controls::{
        button, cell, check, choice, filter, foldable, heads, press, row, row_with, save_picture,
        small, toggle, unfold,
    };
}
pub mod crowd_dialog {
    pub use crate::components::experiments::crowd::{CrowdWindow, crowd_dialog};
}
pub mod curves_view {
    pub use crate::components::charts::curves::{
        CurvesView, CurvesViewProps, Seeds, replay_progress as retelling_part, rumor_choice,
    };
}
pub mod dialogs {
    pub use crate::compat::frame::display_dialog;
    pub use crate::components::widgets::dialogs::{Window, WindowProps, help_dialog};
}
pub mod dials {
    pub use crate::compat::frame::{Dials, DialsProps};
}
pub mod failures_dialog {
    pub use crate::compat::frame::failures_dialog;
}
pub mod faults_panel {
    pub use crate::components::inspector::faults::faults_panel;
}
pub mod flights_panel {
    pub use crate::components::inspector::in_flight::flights_panel;
}
pub mod header {
    pub use crate::compat::frame::{Header, HeaderProps};
}
pub mod history_panel {
    pub use crate::components::inspector::history::history_panel;
}
pub mod lanes_view {
    pub use crate::components::charts::lanes::{LanesView, LanesViewProps};
}
pub mod lesson_panel {
    pub use crate::components::teaching::lesson::{lesson_header, lesson_panel};
}
pub mod links_panel {
    pub use crate::components::inspector::links::{LinksPanel, LinksPanelProps};
}
pub mod live {
    pub use crate::components::widgets::live_region::live;
}
pub mod log_panel {
    pub use crate::components::inspector::log::{log_panel, range_chip};
}
pub mod mark {
    pub use crate::components::widgets::icons::{icon, logo, status_mark, word};
    pub mod sign {
        pub use self::{ENVELOPE as LETTER, EXCLAMATION as ALARM};
        pub use crate::components::widgets::icons::sign::{
            AGAIN, AGREE, BACK_TO_MARK, BOOK, CROSS, CUT, DIE, ENVELOPE, EXCLAMATION, FLAG,
            FLAG_DOWN, FORK, LINK, LIVE, PAUSE, PEAK, PLAY, PLUS, POWER, REDO, RING, SNOWFLAKE,
            START, STEP, STEP_BACK, TO_MARK, UNDO,
        };
    }
}
pub mod matrix_view {
    pub use crate::components::charts::matrix::{MatrixView, MatrixViewProps};
}
pub mod measure {
    pub use crate::components::widgets::size::use_size;
}
pub mod measure_table {
    pub use crate::components::charts::measure_table::measure_table;
}
pub mod menu {
    pub use crate::components::room::node_menu::{NodeMenu, NodeMenuProps};
}
pub mod nemesis_panel {
    pub use crate::components::inspector::scheduled_faults::{NemesisPanel, NemesisPanelProps};
}
pub mod node_faults {
    pub use crate::components::inspector::node_faults::{NodeFaults, NodeFaultsProps, node_faults};
}
pub mod node_panel {
    pub use crate::components::inspector::node::{node_panel, variables};
}
pub mod panel {
    pub use crate::components::inspector::panel::{Draft, InspectorProps, Panel};
}
pub mod papers_dialog {
    pub use crate::components::experiments::papers::papers_dialog;
}
pub mod peers {
    pub use crate::components::room::peers::peers;
}
pub mod picture {
    pub use crate::components::room::picture::{Picture, PictureProps};
}
pub mod popover {
    pub use crate::components::widgets::popover::{Popover, PopoverProps};
}
pub mod protocol_dialog {
    pub use crate::components::room::protocol_dialog::{ProtocolDialog, ProtocolDialogProps};
}
pub mod run_panel {
    pub use crate::components::inspector::run::run_panel;
}
pub mod safety_dialog {
    pub use crate::compat::frame::safety_dialog;
    pub use crate::components::check::SafetyWindow;
}
pub mod send_panel {
    pub use crate::components::inspector::send::send_panel;
}
pub mod shapes {
    pub use crate::components::widgets::shapes::shapes;
}
pub mod share_dialog {
    pub use crate::components::share::{ShareData as Shared, code_dialog, share_dialog};
}
pub mod sweep_dialog {
    pub use crate::components::experiments::sweep::{SweepWindow, sweep_dialog};
}
pub mod timeline {
    pub use crate::components::time::timeline::{Timeline, TimelineProps};
}
pub mod toolbar {
    pub use crate::components::widgets::toolbar::{Toolbar, ToolbarProps};
}
pub mod transport {
    pub use crate::components::time::playback::{Transport, TransportProps};
}
pub mod tree_view {
    pub use crate::components::charts::infection_tree::{TreeView, TreeViewProps};
}
pub mod verbs {
    pub use self::frequent as at_hand;
    pub use crate::components::room::node_actions::{
        Verb, all, freeze_or_thaw, frequent, kill_or_restart, troubles,
    };
}
pub mod writing_panel {
    pub use crate::components::teaching::writing::{WritingPanel, WritingPanelProps};
}
pub mod ailments {
    pub use crate::components::inspector::node_faults::{
        NodeFaults as Ailments, NodeFaultsProps as AilmentsProps, node_faults as ailments,
    };
}
