//! Released components whose successors take more data. Each passes its properties on.

use std::rc::Rc;

use yew::prelude::*;

use crate::analysis::why::Answer;
use crate::base::time::SimTime;
use crate::components::room::{cards, picture, protocol_dialog};
use crate::components::teaching::writing;
use crate::components::time::{comparison, playback};
use crate::display::animation::Animation;
use crate::display::geometry::Density;
use crate::display::highlight::Highlights;
use crate::display::layout::Layout;
use crate::display::snapshot::{NodeView, Snapshot};
use crate::history::comparison::Comparison;
use crate::history::timeline::Strip;
use crate::message::NodeId;
use crate::page::action::PageAction;
use crate::page::action::{Action, Side};
use crate::page::writing::WritingView;
use crate::protocol::Layer;
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::running;
use crate::scenario::showcase::Showcase;

/// Properties of [`Cards`].
#[derive(PartialEq, Properties)]
pub struct CardsProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run at the current instant.
    pub snapshot: Rc<Snapshot>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The size of the cards; `None` chooses one that fits.
    pub density: Option<Density>,
    /// The factor by which the text is scaled; 1 is the default size.
    pub text: f64,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The cards are narrower and lower, so that more of them fit on a projector.
    pub is_presenting: bool,
}

/// The cards of all nodes, with what the snapshot has of them.
#[component]
pub fn Cards(props: &CardsProps) -> Html {
    html! {
        <cards::Cards
            dispatch={&props.dispatch}
            snapshot={&props.snapshot}
            selected={props.selected}
            density={props.density}
            text={props.text}
            lit={&props.lit}
            is_presenting={props.is_presenting}
        />
    }
}

/// Properties of [`Transport`].
#[derive(PartialEq, Properties)]
pub struct TransportProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run.
    pub snapshot: Rc<Snapshot>,
    /// The timeline of the run, from its beginning to the latest instant that has been simulated.
    pub strip: Rc<Strip>,
    /// The current instant, which may be a little later than the snapshot's.
    pub now: SimTime,
    /// The target of the seek in progress. The scrubber shows it, because the user may still be dragging.
    pub sought: Option<SimTime>,
    /// The selected range of the run, if there is one.
    pub seen: Option<(SimTime, SimTime)>,
    /// The run is playing.
    pub is_playing: bool,
    /// The run is being simulated at full speed up to a condition or an instant.
    pub is_running: bool,
    /// The index of the speed among [`SPEEDS`](crate::history::playback::SPEEDS).
    pub speed: usize,
    /// The actual speed, if the machine is too slow for the chosen one.
    pub keeping: Option<AttrValue>,
    /// The play button is the page's primary button.
    pub is_primary: bool,
}

/// The time controls.
#[component]
pub fn Transport(props: &TransportProps) -> Html {
    html! {
        <playback::Transport
            dispatch={&props.dispatch}
            snapshot={&props.snapshot}
            strip={&props.strip}
            now={props.now}
            sought={props.sought}
            seen={props.seen}
            is_playing={props.is_playing}
            is_running={props.is_running}
            speed={props.speed}
            keeping={props.keeping.clone()}
            is_primary={props.is_primary}
        />
    }
}

/// Properties of [`CompareView`].
#[derive(PartialEq, Properties)]
pub struct CompareViewProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The comparison, as sentences and as curves.
    pub comparison: Rc<Comparison>,
    /// The error in the setting that was typed into this view; empty if there is none.
    pub refused: AttrValue,
    /// The current run, and its moving messages.
    pub current: (Rc<Snapshot>, Animation),
    /// The other run, if there is one.
    pub other: Option<(Rc<Snapshot>, Animation)>,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The pictures' layout; `None` chooses one that suits the room.
    pub layout: Option<Layout>,
    /// The text size; 1 is the default.
    pub text: f64,
    /// Messages are drawn without motion.
    pub is_still: bool,
    /// The dark theme is on.
    pub is_dark: bool,
}

/// The Compare view, without the menu of all runs.
#[component]
pub fn CompareView(props: &CompareViewProps) -> Html {
    html! {
        <comparison::CompareView
            dispatch={&props.dispatch}
            comparison={&props.comparison}
            refused={&props.refused}
            current={props.current.clone()}
            other={props.other.clone()}
            selected={props.selected}
            lit={&props.lit}
            layout={props.layout}
            text={props.text}
            is_still={props.is_still}
            is_dark={props.is_dark}
        />
    }
}

/// Properties of [`ProtocolDialog`].
#[derive(PartialEq, Properties)]
pub struct ProtocolDialogProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The protocol that the nodes run now.
    pub now: ProtocolConfig,
}

/// The dialog that chooses a protocol.
#[component]
pub fn ProtocolDialog(props: &ProtocolDialogProps) -> Html {
    /// The size of the room that the options suit.
    const USUAL_NODE_COUNT: usize = 12;
    let dispatch = props.dispatch.clone();
    // Only the page can start a new run.
    let act = Callback::from(move |action| match action {
        PageAction::Fit(_, config) => {
            dispatch.emit(Action::Dialog(None));
            dispatch.emit(Action::Command(format!("protocol {config}")));
        }
        PageAction::ShowMe(entry) => dispatch.emit(Action::Scenario(Showcase::of(&entry).index)),
        _ => {}
    });
    let chosen = running(&props.now, Layer::Dissemination);
    html! {
        <protocol_dialog::ProtocolDialog
            dispatch={&props.dispatch}
            {act}
            now={props.now}
            {chosen}
            node_count={USUAL_NODE_COUNT}
        />
    }
}

/// Properties of [`WritingPanel`].
#[derive(Clone, PartialEq, Properties)]
pub struct WritingPanelProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The state of the exercise and the editor.
    pub view: WritingView,
    /// A node to show with it.
    pub node: Option<Rc<NodeView>>,
    /// The answer to why that node knows something, or does not, if that was asked.
    pub answer: Option<Rc<Answer>>,
}

/// The task beside the code editor.
#[component]
pub fn WritingPanel(props: &WritingPanelProps) -> Html {
    html! {
        <writing::WritingPanel
            dispatch={&props.dispatch}
            view={props.view.clone()}
            node={props.node.clone()}
            answer={props.answer.clone()}
            editor={writing::EditorState::from_view(&props.view)}
        />
    }
}

/// Properties of [`Picture`].
#[derive(Clone, PartialEq, Properties)]
pub struct PictureProps {
    /// The action callback.
    pub dispatch: Callback<Action>,
    /// The run at the current instant.
    pub snapshot: Rc<Snapshot>,
    /// The moving messages.
    pub moving: Animation,
    /// The selected node.
    pub selected: Option<NodeId>,
    /// The highlighted nodes and messages.
    pub lit: Rc<Highlights>,
    /// The layout; `None` chooses one that suits the room.
    pub layout: Option<Layout>,
    /// The factor by which its text is scaled; 1 is the default.
    pub text: f64,
    /// Draws messages as arrows that do not move.
    pub is_still: bool,
    /// The dark theme is on; canvases read their colours again when this changes.
    pub is_dark: bool,
    /// Its side in Compare, if it is one of two pictures. Neither of the two has tools, and the other run's picture takes no commands.
    #[prop_or_default]
    pub side: Option<Side>,
}

/// The picture, as large as the space allows.
#[component]
pub fn Picture(props: &PictureProps) -> Html {
    let picture_props = picture::PictureProps {
        dispatch: props.dispatch.clone(),
        snapshot: Rc::clone(&props.snapshot),
        moving: props.moving.clone(),
        selected: props.selected,
        lit: Rc::clone(&props.lit),
        layout: props.layout,
        text: props.text,
        is_still: props.is_still,
        is_dark: props.is_dark,
        side: props.side,
    };
    html! { <picture::PictureFrame {picture_props} /> }
}
