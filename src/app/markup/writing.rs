//! The markup of Write, and of the search for a bug.

use std::rc::Rc;

use yew::prelude::*;

use crate::app::Page;
use crate::components::write::bug_hunt::built_in_search_page;
use crate::components::write::case_diagram::CaseDiagram;
use crate::components::write::node::NodePanel;
use crate::components::write::{EditorState, WritingPanel};
use crate::page::write::memory::Memory;
use crate::page::write::writing::Writing;
use crate::protocol::Dissemination;

impl Page {
    /// The task and the editor.
    pub(super) fn view_writing(&self, writing: &Writing) -> Html {
        let model = &self.model;
        let script = model.session.run().script();
        let editor = EditorState {
            report: writing.report(),
            notes: model.features.write.notes().to_vec(),
            drafts: model.features.write.drafts().view(),
            hunt: model.features.write.hunt_view(&model.session),
            room_runs_editor_code: script.map(|script| writing.has_code(script.source())),
        };
        html! { <WritingPanel dispatch={&self.dispatch} view={writing.view()} {editor} /> }
    }

    /// The node below the picture: the selected one, or else the first.
    pub(super) fn view_written_node(&self) -> Html {
        let model = &self.model;

        let cards = model.features.cards.view().contents.clone();
        let shown = model
            .features
            .write
            .node()
            .and_then(|node| Some((node, cards.get(node.id)?)));
        html! {
            if let Some((node, card)) = shown {
                <NodePanel
                    dispatch={&self.dispatch}
                    {node}
                    {card}
                    memory={Rc::new(Memory::of(model.session.run(), node.id))}
                    why_answer={model.selection.answer.clone()}
                    typed_title={model.features.cards.view().typed_title(node)}
                />
            }
        }
    }

    pub(super) fn view_case(&self) -> Html {
        let model = &self.model;
        let view = model.features.write.hunt_view(&model.session);
        let view = view.unwrap_or_default();
        html! {
            if let Some(case) = &view.case {
                <div class="stage">
                    <CaseDiagram
                        dispatch={&self.dispatch}
                        {case}
                        now={view.now}
                        current_sentence_index={view.current}
                        selected={model.selection.node}
                        can_select=true
                    />
                </div>
            }
        }
    }

    /// The search for a bug in a built-in protocol.
    pub(super) fn view_built_in_hunt(&self) -> Html {
        let model = &self.model;
        let hunt = model.features.write.built_in_hunt();
        let script = model.session.run().script();
        let name = script.map_or(model.snapshot.choice.about().name, |it| it.name());
        let current = format!("As in your playground: {name}");
        let built_in = Dissemination::ALL.iter().map(|about| about.name.into());
        let protocols = std::iter::once(current.into()).chain(built_in).collect();
        built_in_search_page(
            &self.dispatch,
            &hunt.view(None, None),
            protocols,
            hunt.protocol,
        )
    }
}
