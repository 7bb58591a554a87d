//! Applying a command. Its function only reads the run, and returns a refusal or the change to make. So a refused command
//! changes nothing, and a command can be checked while it is typed.

use std::rc::Rc;

use super::creating::SCRIPT_NODES_MAX;
use super::pending::{Checked, Refusal, Steps, effect};
use super::{Cause, Simulation, Status};
use crate::command::{Command, Setting};
use crate::node::Input;
use crate::protocol::ProtocolConfig;
use crate::protocol::guide::entries;
use crate::protocol::script::{Budget, Program, ProtocolStatus, Script};
use crate::protocol::settings::{GOSSIP, REPICK, ROUNDS};
use crate::simulation::recording::{COMMANDS_BYTES_MAX, COMMANDS_MAX};

impl Simulation {
    /// Applies a command to the run and records it. Make the command by parsing its line: the parser checks the bounds of its
    /// arguments.
    ///
    /// # Errors
    /// Returns one sentence with the reason and what to try instead. The run is then unchanged.
    pub fn apply(&mut self, command: &Command) -> Result<(), String> {
        self.begin(command)?;
        self.finish_command();
        Ok(())
    }

    /// Checks that the recording has room for one more command.
    pub(super) fn check_recordable(&self) -> Result<(), Refusal> {
        if self.commands.len() >= COMMANDS_MAX || self.commands_bytes >= COMMANDS_BYTES_MAX {
            return Err(format!(
                "this run has {} commands, and its recording is full; start a new run",
                self.commands.len()
            ));
        }
        Ok(())
    }

    /// Returns the reason why a command would be refused now, if it would.
    #[must_use]
    pub fn why_not(&self, command: &Command) -> Option<String> {
        if self.is_amid_command() {
            // The answer depends on the steps that are left.
            return self.clone().begin(command).err();
        }
        self.check_recordable()
            .and_then(|()| self.check(command))
            .err()
    }

    /// Checks, records and performs a command for the current `command_origin`. Returns the steps that are still to be done.
    pub(super) fn perform(&mut self, command: &Command) -> Result<Steps, Refusal> {
        let change = self.check(command)?;
        self.record(command);
        Ok(change(self))
    }

    /// Calls the function of a command, which returns a refusal or the change to make. The run stays as it is.
    pub(super) fn check(&self, command: &Command) -> Checked {
        match command {
            Command::New {
                name,
                port,
                book,
                join,
            } => self.new_node(name, *port, book.as_deref(), join.as_ref()),
            Command::NewMany { count, join } => self.new_nodes(*count, join.as_ref()),
            Command::Kill(target) => self.kill(target),
            Command::Remove(target) => self.remove(target),
            Command::Restart { target, memory } => self.restart(target, *memory),
            Command::Freeze(target) => self.freeze(target),
            Command::Thaw(target) => self.thaw(target),
            Command::Book { target, title } => self.choose_book(target, Some(title)),
            Command::Delete(target) => self.choose_book(target, None),
            Command::Gossip(target) => self.give_round(target),
            Command::Send { target, message } => self.send_by_hand(target, message),
            Command::Join { node, introducer } => self.join(node, introducer),
            Command::Link(a, b) => self.link(a, b),
            Command::Unlink(a, b) => self.unlink(a, b),
            Command::Links(setting, scope) => self.set_links(setting, scope),
            Command::Place { target, city } => self.place(target, *city),
            &Command::Set(setting) => effect(move |run| run.set(setting)),
            Command::Partition(groups) => self.partition(groups),
            Command::Cut(link) => self.cut(link),
            Command::Isolate(node) => self.isolate(node),
            Command::Heal(link) => self.heal(link.as_ref()),
            Command::Hold(link) => self.hold(link),
            Command::Release(link) => self.release(link),
            Command::Message { number, action } => self.message(*number, action),
            Command::Intercept {
                messages,
                link,
                action,
            } => self.intercept(*messages, link, action),
            Command::Fault(target, fault) => self.set_fault(target, *fault),
            Command::Clock { target, ahead } => self.put_clock_ahead(target, *ahead),
            Command::Nemesis(nemesis) => self.nemesis(nemesis),
            Command::Request { target, value } => self.request(target, *value),
            Command::Script { name, text } => self.run_script(name, text),
            Command::Protocol(choice) => {
                let choice = self.with_effective_options(choice)?;
                effect(move |run| run.run_protocols(choice))
            }
        }
    }

    /// Returns protocols with the membership and the options that the nodes really use.
    fn with_effective_options(&self, choice: &ProtocolConfig) -> Result<ProtocolConfig, Refusal> {
        let choice = choice.after(&self.choice);
        Ok(choice.with_custom(self.custom.as_deref())?.settled().0)
    }

    /// Checks the command `script`: the script must compile, and the room must be small enough. The change makes all nodes run it.
    fn run_script(&self, name: &str, text: &str) -> Checked {
        let program = Rc::new(
            Program::compile_for_run(name, text, self.notes_reach)
                .map_err(|mistake| mistake.text_with_script_place())?,
        );
        let nodes = self.members.len();
        if nodes > SCRIPT_NODES_MAX {
            return Err(format!(
                "a script runs in rooms of up to {SCRIPT_NODES_MAX} nodes, and this one has {nodes}"
            ));
        }
        effect(move |run| run.install_script(program))
    }

    /// Makes all nodes run a compiled script, and forgets what an earlier script has used and shown.
    fn install_script(&mut self, program: Rc<Program>) {
        let protocol = Script::new(Rc::clone(&program));
        let choice = ProtocolConfig::custom(&protocol).over_that_of(&self.choice);
        self.custom = Some(Rc::new(protocol));
        self.is_custom_new = true;
        self.script = Some(program);

        self.budget = Budget::default();
        self.protocol_status = ProtocolStatus::default();
        self.script_warnings.clear();
        self.broken_invariant = None;
        self.answers = Rc::default();

        self.run_protocols(choice);
    }

    /// Returns a command as it is recorded: protocols are named in full, and a range of ports is narrowed to those that have nodes now.
    pub(crate) fn as_recorded(&self, command: &Command) -> Command {
        if let Command::Protocol(choice) = command {
            return Command::Protocol(self.with_effective_options(choice).unwrap_or(*choice));
        }
        command.narrowed(&|port| !self.is_free(port))
    }

    /// Changes the protocols of all nodes. Dead nodes adopt the protocols on restart. The length of a round follows the protocols,
    /// unless it was set explicitly.
    ///
    /// A protocol for news that stays the same keeps its state. Another one starts without the requests and polls so far.
    fn run_protocols(&mut self, choice: ProtocolConfig) {
        // Another membership protocol counts its incarnations afresh.
        if choice.about_membership().name != self.choice.about_membership().name {
            self.noted_objections.clear();
        }
        let has_new_code = choice.about().is_custom && std::mem::take(&mut self.is_custom_new);
        // Flooding has no state to lose, and the draws of stored runs depend on its new start.
        let keeps_news =
            choice.has_news_protocol_of(&self.choice) && !has_new_code && !choice.about().floods;
        self.choice = choice;
        self.everybody = if choice.knows_everybody() {
            Some(Rc::new(self.members.ids().to_vec()))
        } else {
            None
        };

        if keeps_news {
            self.input_to_living(&Input::MembershipChanged);
        } else {
            self.requests = Rc::default();
            self.begin_watch();
            self.input_to_living(&Input::ProtocolChanged);
        }
        let has_round_changed = self.settings.take_round(choice.round());
        if has_round_changed {
            self.input_to_living(&Input::GossipChanged);
        }
    }

    /// Changes one setting of the run.
    fn set(&mut self, setting: Setting) {
        match setting {
            Setting::Topology(topology) => self.topology = topology,
            Setting::Chosen(name) => {
                self.chosen = entries().find(|entry| Some(entry.about.name) == name);
            }
            Setting::Names(seed) => self.names = seed.unwrap_or(self.people),
            Setting::Number(setting, value) => {
                self.settings.set(setting, value);
                // Other settings take effect when they are next read; these belong to timers, which must be set again.
                match setting {
                    GOSSIP | ROUNDS => self.input_to_living(&Input::GossipChanged),
                    REPICK => self.input_to_living(&Input::RepickChanged),
                    _ => {}
                }
            }
        }
    }

    /// Gives an input to every node that is not dead, frozen nodes included.
    fn input_to_living(&mut self, input: &Input<'_>) {
        for id in self.ids_where(|member| member.status != Status::Dead) {
            self.input(id, input.clone(), Cause::Other);
        }
    }
}
