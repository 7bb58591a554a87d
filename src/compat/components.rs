//! The released modules of `components`.

pub mod answer {
    pub use crate::components::inspector::why::answer_section as answer;
}
pub mod as_table {
    pub use crate::compat::chart_data::{
        ChartDataSection as AsTable, ChartDataSectionProps as AsTableProps,
    };
}
pub mod budget_view {
    pub use crate::components::inspector::traffic::{
        TrafficTables as BudgetView, TrafficTablesProps as BudgetViewProps,
    };
}
pub mod caption {
    pub use crate::compat::texts::caption;
}
pub mod card {
    pub use crate::compat::card::{Card, CardProps, book_row};
    pub use crate::components::room::card::{
        name_with_left_mark as who, open_menu_below as menu_below, side_class,
    };
}
pub mod cards {
    pub use crate::compat::wrappers::{Cards, CardsProps};
}
pub mod command_bar {
    pub use crate::compat::frame::{CommandBar, CommandBarProps};
    pub use crate::components::room::command_bar::Echo;
}
pub mod compare_view {
    pub use crate::compat::wrappers::{CompareView, CompareViewProps};
}
pub mod contest_dialog {
    pub use crate::compat::frame::contest_dialog;
}
pub mod controls {
    pub use crate::compat::charts::{foldable_classes as foldable, tools_toggle_button as unfold};
    pub use crate::components::widgets::controls::{
        button, checkbox as check, labelled_select as choice, log_filter_field as filter,
        paragraph as small, save_picture_buttons as save_picture, send_on_click as press,
        table_cell as cell, table_head as heads, table_row as row,
        table_row_with_last_cells as row_with, toggle_button as toggle,
    };
}
pub mod crowd_dialog {
    pub use crate::compat::frame::crowd_dialog;
    pub use crate::page::panels::CrowdPageState as CrowdWindow;
}
pub mod curves_view {
    pub use crate::compat::charts::{CurvesView, CurvesViewProps, rumor_select as rumor_choice};
    pub use crate::components::spread::replay_progress as retelling_part;
    pub use crate::page::panels::SeedRunsStatus as Seeds;
}
pub mod dialogs {
    pub use crate::compat::frame::display_dialog;
    pub use crate::components::widgets::dialogs::{
        ModalDialog as Window, ModalDialogProps as WindowProps,
    };
    pub use crate::components::widgets::help::help_dialog;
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
    pub use crate::components::inspector::in_flight::in_flight_panel as flights_panel;
}
pub mod header {
    pub use crate::compat::frame::{Header, HeaderProps};
}
pub mod history_panel {
    pub use crate::components::inspector::history::history_panel;
}
pub mod lanes_view {
    pub use crate::compat::charts::LanesView;
    pub use crate::compat::charts::LanesViewProps;
}
pub mod lesson_panel {
    pub use crate::compat::texts::{
        lesson_page as lesson_panel, toolbar_without_printing as lesson_header,
    };
}
pub mod links_panel {
    pub use crate::components::inspector::links::{LinksPanel, LinksPanelProps};
}
pub mod live {
    pub use crate::components::widgets::live_region::live_region as live;
}
pub mod log_panel {
    pub use crate::components::inspector::log::{log_panel, range_chip};
}
pub mod mark {
    pub use crate::components::widgets::icons::{
        logo, status_icon as status_mark, status_word as word,
    };
    pub use crate::components::widgets::lucide::icon;
    pub mod sign {
        use crate::components::widgets::lucide;
        pub const AGAIN: &str = lucide::ROTATE_CCW;
        pub const AGREE: &str = lucide::CHECK;
        pub const ALARM: &str = lucide::TRIANGLE_ALERT;
        pub const BACK_TO_MARK: &str = lucide::CHEVRON_LEFT;
        pub const BOOK: &str = lucide::BOOK;
        pub const CROSS: &str = lucide::X;
        pub const CUT: &str = lucide::SCISSORS;
        pub const DIE: &str = lucide::DICES;
        pub const ENVELOPE: &str = lucide::MAIL;
        pub const EXCLAMATION: &str = lucide::TRIANGLE_ALERT;
        pub const FLAG: &str = lucide::BOOKMARK;
        pub const FLAG_DOWN: &str = lucide::BOOKMARK_X;
        pub const FORK: &str = lucide::GIT_FORK;
        pub const LETTER: &str = lucide::MAIL;
        pub const LINK: &str = lucide::LINK;
        pub const LIVE: &str = lucide::SKIP_FORWARD;
        pub const PAUSE: &str = lucide::PAUSE;
        pub const PEAK: &str = lucide::TERMINAL;
        pub const PLAY: &str = lucide::PLAY;
        pub const PLUS: &str = lucide::PLUS;
        pub const POWER: &str = lucide::POWER;
        pub const REDO: &str = lucide::REDO;
        pub const RING: &str = lucide::CIRCLE;
        pub const SNOWFLAKE: &str = lucide::SNOWFLAKE;
        pub const START: &str = lucide::SKIP_BACK;
        pub const STEP: &str = lucide::STEP_FORWARD;
        pub const STEP_BACK: &str = lucide::STEP_BACK;
        pub const TO_MARK: &str = lucide::CHEVRON_RIGHT;
        pub const UNDO: &str = lucide::UNDO;
    }
}
pub mod matrix_view {
    pub use crate::compat::charts::{MatrixView, MatrixViewProps};
}
pub mod measure {
    pub use crate::components::widgets::size::use_size;
}
pub mod measure_table {
    pub use crate::components::spread::measure_table::measure_table;
}
pub mod menu {
    pub use crate::compat::node_menu::{NodeMenu, NodeMenuProps};
}
pub mod nemesis_panel {
    pub use crate::components::inspector::scheduled_faults::{
        ScheduledFaultsPanel as NemesisPanel, ScheduledFaultsPanelProps as NemesisPanelProps,
    };
}
pub mod node_faults {
    pub use crate::compat::fault_selects::{
        NodeFaultSelects as NodeFaults, NodeFaultSelectsProps as NodeFaultsProps,
        node_fault_selects as node_faults,
    };
}
pub mod node_panel {
    pub use crate::components::inspector::node::{node_panel, variables_table as variables};
}
pub mod panel {
    pub use crate::components::inspector::panel::{InspectorProps, MessageDraft as Draft};
    pub use crate::page::panels::PanelData as Panel;
}
pub mod papers_dialog {
    pub use crate::compat::frame::papers_dialog;
}
pub mod peers {
    pub use crate::compat::peer_editor::peer_editor as peers;
}
pub mod picture {
    pub use crate::compat::wrappers::{Picture, PictureProps};
}
pub mod popover {
    pub use crate::components::widgets::popover::{Popover, PopoverProps};
}
pub mod protocol_dialog {
    pub use crate::compat::wrappers::{ProtocolDialog, ProtocolDialogProps};
}
pub mod run_panel {
    pub use crate::components::inspector::run::run_panel;
}
pub mod safety_dialog {
    pub use crate::compat::frame::safety_dialog;
    pub use crate::page::panels::CheckPageState as SafetyWindow;
}
pub mod send_panel {
    pub use crate::components::inspector::send::send_panel;
}
pub mod shapes {
    pub use crate::components::widgets::shapes::shape_elements as shapes;
}
pub mod share_dialog {
    pub use crate::components::share::{qr_code_dialog as code_dialog, share_dialog};
    pub use crate::page::panels::ShareData as Shared;
}
pub mod sweep_dialog {
    pub use crate::compat::frame::sweep_dialog;
    pub use crate::page::panels::SweepPageState as SweepWindow;
}
pub mod timeline {
    pub use crate::components::time::timeline::{Timeline, TimelineProps};
}
pub mod toolbar {
    pub use crate::components::widgets::toolbar::{Toolbar, ToolbarProps};
}
pub mod transport {
    pub use crate::compat::wrappers::{Transport, TransportProps};
}
pub mod tree_view {
    pub use crate::compat::charts::TreeView;
    pub use crate::compat::charts::TreeViewProps;
}
pub mod verbs {
    pub use self::frequent as at_hand;
    pub use crate::compat::node_actions::{
        NodeAction as Verb, fault_actions as troubles, frequent_actions as frequent,
        general_actions as all,
    };
    pub use crate::page::things::person::{
        freeze_or_thaw_command as freeze_or_thaw, kill_or_restart_command as kill_or_restart,
    };
}
pub mod writing_panel {
    pub use crate::compat::wrappers::{WritingPanel, WritingPanelProps};
}
pub mod ailments {
    pub use crate::compat::fault_selects::{
        NodeFaultSelects as Ailments, NodeFaultSelectsProps as AilmentsProps,
        node_fault_selects as ailments,
    };
}
