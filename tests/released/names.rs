//! The public names of commit 556c16f, from its rustdoc. This file compiles as long as they exist.
//!
//! It leaves out generic methods, variants with named fields, and the exceptions in CONTRIBUTING.md.
#![allow(unused_imports, reason = "naming an item is the test")]

use watercooler::*;

/// Names the items of modules.
macro_rules! items {
    ($($($module:ident)::+: $($name:ident)*;)*) => { $(const _: () = { use watercooler::$($module)::+::{$($name as _),*}; };)* };
}

/// Names the fields of types, and then their methods, constants and variants.
macro_rules! members {
    ($($of:ty {$($field:ident)*} $($name:ident)*;)*) => { $(const _: fn(&$of) = |_it| { $(let _ = &_it.$field;)* $(let _ = <$of>::$name;)* };)* };
}

items! {
    command: Ailment Axis CHURN_MAX CITIES CITIES_SOURCE CROWD_MAX Command CommandForm CommandLine Completion FIRST_PORT Flapping GRAMMAR Known LASTS_MIN
        LINK_SETTINGS Lie LinkRef Memory MessageAction Moment NAME_CHARS_MAX NODES_EVER_MAX NODES_MAX Nemesis NodeRef PERIOD_MAX PERIOD_MIN ParseError Parsed
        Per Piece ROUNDS_MAX Rate SCHEDULES_MAX SLOW_MAX Scope Setting Statement Sweep Target Until Variation Vocabulary begins_like_a_command between complete
        first_statement help parse parse_recorded settings statements;
    directory: BOOKS_MAX Directory STRANGERS_MAX;
    ground::names: PEOPLE SHELF;
    ground::order: sort sort_by sort_by_key;
    ground::ppm: Drift Share;
    ground::quantile: exponential log2 lognormal normal;
    ground::rng: Draw Fingerprint Purpose Seed Stream mix;
    ground::text: composed escaped is_joiner is_name is_of_name is_unseen quoted seen shown;
    ground::time: SimTime Span seconds;
    invariants: Invariant Invariants Standing;
    journal: CommandLine Deed Done ENTRIES_MAX Entry Journal NAMED_MAX NOBODY Touch Transit What;
    knobs: CACHE FORGET GOSSIP KNOBS Knob KnobId PEERS REFUTE REPICK ROUNDS Rounds Rules TTL Values one_of period;
    lab: EXPERIMENTS Estimate Experiment MEASURES Measure Outcome PARAMETERS Parameter ParameterForm Settings Trial experiment let_die measure_called;
    lab::published: Cell Row TABLES Table Truth;
    message: BookId HOME JSON_BYTES_MAX Kind Liveness Mass Message MessageError NAME_CHARS_MAX NodeId Opinion PAYLOAD_CHARS_MAX Packet Place ReadMessage
        VERSION_MAX WireMessage;
    metrics: Coverage POINTS_MAX Point SPANS_MAX Series Traffic TrafficSeries Usefulness;
    network: Account Air Amount BANDWIDTH_MAX BURST_MAX Bandwidth CITIES CITIES_SOURCE City Cuts Departure Flight IN_FLIGHT_MAX InFlight LATENCY_MAX Latency
        Letter LinkFate LinkSetting Links Loss Network Occurrence Order Packed Passage PortTally QUANTILES_MAX QUEUE_MAX QUEUE_USUAL Quantiles Reach Region
        SECOND_COPY Share Tally WAITING_MAX;
    node: Alarm Books CACHE_MAX Input KnownBook Me Node Onward Output PEERS_MAX Report SeenCache Source Surroundings Timer Verdict identity;
    node_map: NodeMap;
    page::action: Action BarAction ContestAction Dialog Display DraftAction Figure FileKind Format LanesAction LogAction MenuAt PapersAction RunAction Side
        SweepAction TEXT_SIZES Tab Theme TimeAction Travel View;
    page::keys: Focus KEYS Situation action is_typed_with_alt meant;
    page::mode: Controls Mode;
    page::notices: notice side_letter state;
    page::notions: NOTIONS Notion;
    page::pen: CUTS_MAX NAMED_MAX Paper Stroke Tool halves;
    protocol: About Alarm Arrival Belief Books CACHE_MAX Choice ChoiceError Choosing Dissemination Doubt Grounds Io KnownBook Layer Lot Me Members Membership
        Memory OPTIONS_MAX Onward Output PEERS_MAX PacketKind PacketMark Protocol Records Report SeenCache Source Surroundings Timer Verdict forms identity kind
        numbered_words words_after;
    recording: BYTES_MAX COMMANDS_BYTES_MAX COMMANDS_MAX FORMAT Given Recording RecordingError;
    seen::band: Aftermath Band Course Left;
    seen::caption: Giver YOU done standing;
    seen::chart: Caption Chart Counted Plot Rows STYLE caption counted csv drawn keys messages pair ranking share sheet;
    seen::chart::contest: Mark contest;
    seen::chart::sweep: Tried sweep;
    seen::chart::tree: Across Drawn hops sheet;
    seen::chart::views: aftermath_table costs_table;
    seen::chart::watch: Table alarms_table detection_table doubt_table;
    seen::curves: Alarms BARS_MAX Bar Bin Cost Curves LOADS_MAX NodeCount Ranking Readout Wanted bars costs nice stretch;
    seen::detection: Absence Absences Detection Doubted Failure Known Stage Way by_when span;
    seen::figures: Figures;
    seen::geometry: Area Cluster DISC Density Direction GAP HALO Lens LevelName NAMES_BELOW_MAX NAME_BELOW RIM Seat Seating Size Spot ZOOM_MAX away_from_line
        between_discs columns cross density distance nearest_gap on_circle put_place put_px px ring side tight_rows;
    seen::ink: Colour Ink Look colour;
    seen::lanes: Arrangement Aspect Event EventStep INVOLVED_MAX Idle LANES_MAX LINES_MAX Lane LaneLog LaneOrder LaneSeat Lanes Look MessageLine Outcome Plan
        REPEATS_MAX RUMORS_MAX Range SPANS TOLD_MAX Tint Zoom event followed is_of lanes sheet step ticks window zoomed;
    seen::layout: CIRCLE_MAX Force LEVEL_NAMES_MAX Layout SLICE circle components grid groups letters settled;
    seen::matrix: Cell Column Matrix MatrixRow RowOrder SHEET_MAX Topic matrix said sheet;
    seen::moving: Moving Watching;
    seen::narration: LogRow Narrator RunAccount Tone capital counted deed listed percent timed told_apart whole;
    seen::pointing: Lit MESSAGES_MAX Pointed;
    seen::prediction: Prediction TheoryKind predict;
    seen::sheet: PIXELS_MAX Shape Sheet escaped;
    seen::snapshot: Account Amount BookRow Budget COLOURS_MAX COMMANDS_MAX Camera Change Dot FLIGHT_ROWS_MAX Fault FlightDetail FlightRow Frame HealthView
        Islands Knowledge LAST LINKS_LISTED_MAX LinkBudget LinkMark LogFilter LogRow NODES_LISTED_MAX NodeBudget NodeView PeerView Rehearsal SPANS_LISTED_MAX
        ScheduleView Sign Snapshot Standing Status Summary Tone WayMark budget bytes caption flight flights frame happened log progress rehearse seconds story;
    seen::spread: BegunRumor CurveStep Delivery Happening RUMORS_MAX RumorCost Rumors Spread in_flight;
    seen::theory: BIRTH_NODES_MAX Birth flood flood_messages growth logistic serf survivors;
    seen::tree: DRAWN_MAX FERTILE Heard NAMED_MAX Numbers REPEATS_MAX Tree TreeLayout TreeSeat;
    seen::why: Answer Cause Chance Hop why why_alive;
    session: Passing Session;
    session::address: CHARS_MAX CHARS_SAFE Extent Link LinkError VERSION;
    session::background: BackgroundRun EVENTS_MAX INSTANTS Job Kept Purposed RUNS RUNS_MIN seed_of;
    session::comparison: Comparison Follower own parting runs setting standing;
    session::contest: Contest Entrant Round;
    session::encoding: Text text;
    session::history: BOOKMARKS_MAX CHECKPOINTS_BYTES_LEAST CHECKPOINTS_BYTES_MAX CHECKPOINTS_MAX Comparing Difference ENTRIES_KEPT Fork Glimpse Held History
        Mark MarkKind RUNS_MAX Run RunId Under;
    session::import: EDGES_MAX ENDINGS Graph GraphForm ImportError LINKS_MAX NODES_MAX form_of notes read to_script;
    session::incidents: INCIDENTS Incident recognise;
    session::keeping: IN_ALL_MAX KeptRun LEFT_MAX PREFIX Shelf;
    session::opening: Content Opened Opening PATIENCE Progress WORK_PER_LOOK check_size to_script;
    session::papers: Papers RUNS;
    session::performance: Performance Refused ScriptAction ScriptError Step StopReason WAIT_MAX WORK_MAX;
    session::pieces: Piecework Shared Undertaking Workbench;
    session::playback: Playback REAL_TIME SPEEDS Speed;
    session::retelling: EVENTS_MAX Retelling;
    session::scenario: Editions FILE_BYTES_MAX FORMER Reading SCENARIOS SEED STEPS_MAX Scenario Script;
    session::survival: Survival;
    session::sweep: Gauge Grid GridPoint MEASURES PATIENCE RUNS_HERE RunResult SAFE Sweeping SweptRun;
    session::timeline: MarkGroup RunRow Strip TO_COME_MAX curve neighbour next_of runs stops stretch strip;
    session::workshop: workbench;
    simulation: Ailments Awaited Ending Forger Gone Health Islands Member Ran Schedule Schedules Simulation Status Stored Summary;
    topology: Topology;
}

members! {
    command::Ailment {} Slow Drift Lie meaning;
    command::Axis {name values};
    command::Command {} Kill Remove Freeze Thaw Delete Link Unlink Partition Cut Isolate Heal Links Hold Release Ail Nemesis Protocol Set nodes for_each_node
        is_for_newcomers meaning promise;
    command::CommandForm {verb usage meaning example};
    command::CommandLine {at statement};
    command::Completion {line label from};
    command::Flapping {} Node Link;
    command::Known {} Node Book;
    command::Lie {} Version Origin Ttl ALL word meaning;
    command::LinkRef {from to both_ways};
    command::Memory {} Books Blank Amnesia word;
    command::MessageAction {} Drop Deliver Delay Duplicate Hold Release Swap Redirect Edit Flip;
    command::Moment {at events} START parse;
    command::Nemesis {} Calm check meaning;
    command::NodeRef {} Name Port Both;
    command::ParseError {start end place is_unfinished sentence};
    command::Parsed {line notes};
    command::Per {} Second Minute Hour;
    command::Piece {text line column};
    command::Rate {count per} parse mean;
    command::Scope {} Everywhere To From Link;
    command::Setting {} Knob Topology name at_first value;
    command::Statement {} Do Run Sweep Seed Help meaning;
    command::Sweep {axes seeds} points runs meaning;
    command::Target {} All Node;
    command::Until {} For Rounds To Converged Loss;
    command::Variation {} Command Nodes Protocol of_protocol;
    command::Vocabulary {nodes books};
    directory::Directory {} add_node leave free_name at_port next_at_port has_left last_named ever named name label address title book find_book
        books_and_strangers take_in write_out wire_bytes;
    ground::ppm::Drift {} NONE MIN MAX from_ppm of parse words;
    ground::ppm::Share {} NONE ALL from_ppm ppm parse;
    ground::rng::Draw {} at bits below happens last_that_happens;
    ground::rng::Fingerprint {} new add add_text;
    ground::rng::Purpose {} Uuid Name Favourite Repick Phase Peers Topology Loss Latency Death Seed Duplicate Burst Churn Lie Lot Rumor Round;
    ground::rng::Stream {} new inner draw;
    ground::time::SimTime {} ZERO MAX from_micros as_micros as_secs_f64 since;
    ground::time::Span {} ZERO MAX from_micros from_millis from_secs as_micros as_secs_f64 parse;
    invariants::Invariant {} Conservation Clock Targets Ttl Versions Silence ThinAir ALL name why;
    invariants::Invariants {} standing violations;
    invariants::Standing {checked violation excuse};
    journal::CommandLine {text nodes ways} owner;
    journal::Deed {schedule line how};
    journal::Done {} Done Undone Refused;
    journal::Entry {at node what previous};
    journal::Journal {} push keep_at_most keep_last last as_of weight_beside get length dropped entries latest_first latest_before first_after of_node;
    journal::Touch {} Dropped Delivered Delayed Held Released Swapped Redirected Edited;
    journal::Transit {number parent from to sent_at arrives_at hops done_ppm} of;
    journal::What {} Read Unread Stopped Linked Unlinked Waits StandsInLine Lost Cut Dead Dropped Crowded Touched Scheduled Commanded Created Frozen arrival
        transit said line names;
    knobs::Knob {name values usual what does extremes source is_carried is_basic} write meaning;
    knobs::KnobId {} named all knob;
    knobs::Rounds {} Staggered Synchronous Poisson;
    knobs::Rules {} set listed ttl gossip rounds round_began repick cache forget refutes peers;
    knobs::Values {} Words said words;
    lab::Estimate {count mean} add deviation error agrees;
    lab::Experiment {name is usual measures};
    lab::Measure {name brief is};
    lab::Outcome {measures violations};
    lab::Parameter {name is form};
    lab::ParameterForm {} Number Word Topology;
    lab::Settings {} of set iter number seed_of lines;
    lab::Trial {} begin go_on;
    lab::published::Cell {measure printed truth};
    lab::published::Row {set cells};
    lab::published::Table {title is experiment rows};
    lab::published::Truth {mean deviation};
    message::BookId {} GONE;
    message::Kind {protocol index} RUMOR own;
    message::Liveness {} Alive Suspect Dead word;
    message::Mass {sum weight};
    message::Message {uuid origin version ttl book} ttl_after key crossed;
    message::MessageError {start end sentence};
    message::NodeId {} FIRST_STRANGER port successor;
    message::Opinion {about is number by};
    message::Packet {} Rumor Rumors Versions Peers Opinions Mass Request kind of rumor brings_news rumors rumors_mut peers opinions names weight;
    message::Place {line column} of;
    message::ReadMessage {message notes};
    message::WireMessage {uuid address port version ttl payload} read read_in over_lines identity;
    metrics::Coverage {} learned picked told rumors latency recounted settle is_complete pairs share share_ppm holders up converged_at;
    metrics::Point {at coverage_ppm sent new repeats lost};
    metrics::Series {} is_due note points;
    metrics::Traffic {sent delivered gone bytes};
    metrics::TrafficSeries {} is_due note spans;
    metrics::Usefulness {new stale duplicates forged expired} count;
    network::Account {sent duplicated delivered lost cut dead dropped in_flight} is_balanced gone;
    network::Air<u8> {} packed;
    network::Amount {messages bytes};
    network::Bandwidth {} Unlimited time_for parse_rate;
    network::City {} of_place named name latency_to;
    network::Cuts {} is_empty is_cut is_way_cut is_isolated group is_partitioned ways isolated cut mend isolate partition forget heal;
    network::Departure {} Dropped Crowded;
    network::Flight {number parent from to packet bytes hops sent_at arrives_at is_copy is_touched} progress_ppm is_held waits;
    network::Latency {} Constant Empirical Cities Regions USUAL sample usual_most min;
    network::Letter {parent from to packet bytes hops};
    network::LinkFate {} Arrives Lost Cut;
    network::LinkSetting {} Loss Duplicate Latency Bandwidth Order;
    network::Links {loss duplicate cuts} set forget special latency bandwidth order changed_at is_cut is_whole layers layer take_layer go_by ways least
        own_settings is_shaped shape add_node place_in city whereabouts has_cities is_duplicated passage;
    network::Loss {} Each NONE burst;
    network::Network<u8> {links} holds held_by is_holding is_held_by_hand hold hold_by release_by forget release find last_number is_held_alone drop_one deliver
        delay duplicate edit redirect hold_one release_one next_on_link swap queue_on order_changed take_air put_air in_line set_pace line new now tally
        tally_of_bytes control accounts weight_beside port_tally in_flight amount_in_flight flights_unsorted waiting is_conserved is_balanced open pause resume
        close send hand wake ring next_at has_until advance_past advance_to;
    network::Occurrence<u8> {} Arrived Waits StandsInLine Lost Cut Dead Dropped Woken;
    network::Order {} Free Kept;
    network::Packed<u8> {} unpacked weight;
    network::Passage {whole ends fate};
    network::PortTally {sent delivered cut};
    network::Quantiles {} new entries;
    network::Reach {} Everywhere To From Link;
    network::Region {} of name latency_to;
    network::Tally {sent duplicated delivered lost cut dead dropped} is_balanced ended;
    node::Alarm {protocol what about nth begun} BROKEN;
    node::Books {} get put iter weight_beside len is_empty;
    node::Input {} Start Timer Pick Join Link Unlink GossipChanged RepickChanged ClockAhead ProtocolChanged;
    node::KnownBook {book version heard_at source hops copy} is;
    node::Me {} new id favourite picked_at version books known_version peers peers_to_keep seen incarnation introducer rounds row;
    node::Node {} new alarm_of_membership dissemination membership reincarnate handle;
    node::Onward {} Forwarded Expired NobodyElse Kept;
    node::Output {} Report;
    node::Report {} Read Unread Stopped Linked Unlinked;
    node::SeenCache {} insert_for insert len is_empty weight_beside forgotten clear;
    node::Source {} Node Hand;
    node::Surroundings {seed rules choice directory everybody};
    node::Timer {} Gossip Repick Protocol Own;
    node::Verdict {} Duplicate;
    node_map::NodeMap<u8> {} add remove place get get_mut ids sorted_ids iter values len is_empty;
    page::action::Action {} Command Bar Time Split Runs Copy Download AskForFile OpenKept GoOn StopOpening Present Reset Scenario Seed FreshSeed Ask Unask Point
        Catch Range Follow AllNews Seeds Across Lanes LaneSpan MatrixOrder MatrixTopic Select Walk GoTo Refuse Focus Menu View Layout Tab Inspector Density Log
        Draft Papers Contest Sweep Dialog Display;
    page::action::BarAction {} Fill Type Paste Submit Recall Complete OpenOrClose;
    page::action::ContestAction {} Run Open;
    page::action::Dialog {} Display Share Code Protocol Papers Contest Sweep Incidents Help;
    page::action::Display {theme text still shortcuts};
    page::action::DraftAction {} Write To About Deliver;
    page::action::Figure {} Lanes Matrix Chart Tree;
    page::action::FileKind {} Recording Scenario Table TreeTable Sweep Story Picture part ending;
    page::action::Format {} Svg Png;
    page::action::LanesAction {} Seat TakeBack Order Zoom Step Event Leads Table;
    page::action::LogAction {} Filter OfSelected Hold More;
    page::action::MenuAt {node x y};
    page::action::PapersAction {} Choose Run Open;
    page::action::RunAction {} Switch Rename Delete BringBack Compare Vary;
    page::action::Side {} Hand Other;
    page::action::SweepAction {} Begin Find Run Show Open;
    page::action::Tab {} Run Node Log Flights Send Faults History ALL label slug;
    page::action::Theme {} System Light Dark ALL name;
    page::action::TimeAction {} Toggle Play Pause StepEvent StepBack StepRound RoundBack Seek SeekLive Mark Undo Redo Bookmark Speed;
    page::action::Travel {} On Back;
    page::action::View {} Both Cards Picture Matrix Lanes Curves Tree Compare ALL KINDS ROOM kind kind_label meaning label;
    page::keys::Focus {} Field Slider Button Page;
    page::keys::Situation {focus has_shortcuts speed selected is_presenting};
    page::mode::Controls {} None Time All;
    page::mode::Mode {is_embedded view controls is_presenting} parse has_transport has_command_bar;
    page::notions::Notion {word meaning} scenario;
    page::pen::Paper {seating ports links sides} crossed cut link;
    page::pen::Tool {} Select Cut Link Sides ALL label slug help;
    protocol::About {name version is paper kinds options floods not_yet tells_favourites chooses_links rides_along learns_peers knows_everybody keeps_watch
        writes_to_strangers is_connected noticed} has_partial_views;
    protocol::Arrival {from copy hops is_rumor};
    protocol::Belief {said because since};
    protocol::Choice {} of read with with_number over over_that_of about_layer about about_membership meaning numbers option learns_peers knows_everybody;
    protocol::ChoiceError {word sentence};
    protocol::Choosing {label words number is} write;
    protocol::Dissemination {} flooding rumor anti_entropy push_sum mail infect_and_die averaging median_counter scuttlebutt plumtree gossipsub crdt piggyback
        ALL new ride members doubt has_news records role facts mass weight;
    protocol::Doubt {name is levels threshold crossed};
    protocol::Grounds {} Given Word Silence Told;
    protocol::Io {me} hops rules option round_began pool peers_but had all_it_had newer_than lacking weigh rounds rumor lot common_lot partner partners
        some_others anybody send send_after wake believe tell take learn forget freshen see mint meet link room report;
    protocol::Layer {} Dissemination Membership;
    protocol::Lot {what whose nth draw};
    protocol::Members {asked in_vain} get thinks iter living count facts weight;
    protocol::Membership {} introducer fixed everyone heartbeat phi swim hyparview cyclon ALL new ride members doubt has_news records role facts mass weight;
    protocol::PacketKind {says brief mark};
    protocol::PacketMark {} News Question Answer;
    protocol::Records {} of get latest iter digest weight;
    recording::Given {moment command} recorded_bytes;
    recording::Recording {seed commands end} new to_json is_json from_json to_script;
    seen::band::Aftermath {at links left} bound;
    seen::band::Band {points runs notes};
    seen::band::Course {name points end share_ppm} of at;
    seen::band::Left {percent at_once later};
    seen::chart::Caption {title keys note said explained};
    seen::chart::Chart {} Share Messages Load Detection Doubt Accusers Alarms InDegree Costs Aftermath;
    seen::chart::Counted {parts};
    seen::chart::Plot {left top width height from until} new x instant y cursor;
    seen::chart::Rows {shapes rows height};
    seen::chart::contest::Mark {name messages};
    seen::chart::tree::Across {} Hops Time;
    seen::chart::tree::Drawn {size places is_named behind} new name_room branch;
    seen::curves::Alarms {worst bars} new;
    seen::curves::Bar {from until news repeats lost} all;
    seen::curves::Bin {from to nodes};
    seen::curves::Cost {at redundancy hops};
    seen::curves::Curves {rumor words rumors from until now share bars per load accusers alarms known_by costs aftermath detection doubt prediction band} at
        reading held in_words share_csv messages_csv;
    seen::curves::NodeCount {id name parts} all;
    seen::curves::Ranking {nodes} numbers bins csv;
    seen::curves::Readout {share theory serf band bar};
    seen::curves::Wanted {live spread range band} window curves;
    seen::detection::Absence {node way from until};
    seen::detection::Absences {} read revision alarms all doubted detection;
    seen::detection::Detection {failures law blind_until} times has_suspicion until in_words csv;
    seen::detection::Doubted {by about doubt gone} window in_words csv;
    seen::detection::Failure {node name way at known} times;
    seen::detection::Known {by doubted dead};
    seen::detection::Stage {} Doubted Dead;
    seen::detection::Way {} Killed Frozen CutOff label;
    seen::figures::Figures {arrivals hops redundancy busiest control};
    seen::geometry::Area {left top width height} shrunk split has;
    seen::geometry::Cluster {label count area};
    seen::geometry::Density {} Cell Tile Compact Full ALL name size rows;
    seen::geometry::Direction {} Left Right Up Down of_key turned;
    seen::geometry::Lens {zoom shift} see zoomed moved showing;
    seen::geometry::LevelName {x y is_usual};
    seen::geometry::Seat {place outward};
    seen::geometry::Seating {seats spacing is_ring has_rays has_level_names clusters} disc seen_through nearest neighbour names_below names_level;
    seen::geometry::Spot {x y} towards;
    seen::ink::Ink {} new wipe print image;
    seen::ink::Look {mark size inside outline thickness};
    seen::lanes::Arrangement {order} seat put take_back count;
    seen::lanes::Aspect {arrangement event leads is_table};
    seen::lanes::Event {number at node message sentence timed};
    seen::lanes::EventStep {} First Previous Next Last;
    seen::lanes::Idle {from until status is_to_come};
    seen::lanes::Lane {id name status born_at idle is_pinned};
    seen::lanes::LaneLog {} of read;
    seen::lanes::LaneOrder {} Created Heard Peers Lag ALL label;
    seen::lanes::LaneSeat {} Pinned Merged Hidden;
    seen::lanes::Lanes {from until now lanes merged hidden lines messages every among untold_until rumors event told} x at ends nearest left_out lane_of;
    seen::lanes::Look {window arrangement selected following lag event wants_words};
    seen::lanes::MessageLine {number from to sent_at landed_at until come fate rumor entry is_to_come};
    seen::lanes::Outcome {} Repeat Other News Lost InFlight ALL name;
    seen::lanes::Plan {width lane} across height shapes marks times;
    seen::lanes::Tint {} Faded ToCome Plain;
    seen::lanes::Zoom {} In Out Fit Earlier Later;
    seen::layout::Force {} is_settled work places;
    seen::layout::Layout {} Circle Grid Groups Force ALL label automatic;
    seen::matrix::Cell {} Own Newest Behind Foreign Thinks Knows Oneself Nothing text name is_newest;
    seen::matrix::Column {id name version title is_up};
    seen::matrix::Matrix {topic keeps_watch has_views columns rows} cell said;
    seen::matrix::MatrixRow {id name status lag} cell names;
    seen::matrix::RowOrder {} Created Lag;
    seen::matrix::Topic {} Favourites Alive Views;
    seen::moving::Moving {} frame show;
    seen::narration::LogRow {number at from to node message said ttl effect tone sentence} short;
    seen::narration::Narrator {directory} row rumor brief foretold timed sentence;
    seen::narration::RunAccount {sent copies news repeats forged introductions lost cut dead dropped in_flight} all told told_now;
    seen::narration::Tone {} New Old Said Lost Act name;
    seen::pointing::Lit {nodes links messages cells} is_empty has_node has_link has_message has_cell of of_chain;
    seen::pointing::Pointed {} Node Link Message Entry Cell;
    seen::prediction::Prediction {kind why curve sd serf};
    seen::prediction::TheoryKind {} Distances Birth Aligned label;
    seen::sheet::Sheet {size title description style shapes} svg pixels;
    seen::snapshot::BookRow {origin label port has_left title version newest heard_at source hops is_fresh};
    seen::snapshot::Budget {all by_hand nodes nodes_total links links_total span spans} ends;
    seen::snapshot::Camera {} forget snapshot detail;
    seen::snapshot::Change {what before after} is_change;
    seen::snapshot::Dot {number from to origin mark progress is_lost is_held is_copy};
    seen::snapshot::Fault {what undo};
    seen::snapshot::FlightDetail {row hops json cause};
    seen::snapshot::FlightRow {number from to node said ttl sent_at arrives_at rests};
    seen::snapshot::Frame {now dots};
    seen::snapshot::HealthView {signs slow drift lie by in_line};
    seen::snapshot::Islands {} count of;
    seen::snapshot::Knowledge {} Nothing Older Newest;
    seen::snapshot::LinkBudget {from to account waiting};
    seen::snapshot::LinkMark {link ways} is_cut is_held role is_of_use is_spare is_slow;
    seen::snapshot::LogFilter {node text before range};
    seen::snapshot::NodeBudget {id name out into};
    seen::snapshot::NodeView {id name port status city incarnation favourite version knows of segments books more_books peers more_peers knows_everybody facts
        sent delivered waiting health seen last} peer_count message;
    seen::snapshot::PeerView {id label has_left};
    seen::snapshot::Rehearsal {before after reason} changes;
    seen::snapshot::ScheduleView {number line meaning since next_at in_force_since strikes in_vain};
    seen::snapshot::Sign {word words};
    seen::snapshot::Snapshot {now round is_over nodes links marks doubts sides islands faults schedules summary choice outlasts settings invariants commands
        commands_given} node vocabulary;
    seen::snapshot::Status {} Up Frozen Dead;
    seen::snapshot::Summary {fingerprint seed time_us events nodes up frozen sent control duplicated delivered lost cut dead dropped in_flight new duplicates
        stale forged expired coverage converged_at_us rumors sent_per_rumor latency_median_us latency_max_us violations};
    seen::snapshot::WayMark {is_cut is_held latency role};
    seen::spread::BegunRumor {message entry news cost is_whole};
    seen::spread::CurveStep {at holders up} share_ppm;
    seen::spread::Delivery {number from sent_at hops};
    seen::spread::Happening {} First Again Lost Began Created Killed Restarted Befriended;
    seen::spread::RumorCost {since copies told hops};
    seen::spread::Rumors {} read get with_news;
    seen::spread::Spread {rumor message is_whole began_at happened} of awaited begun began read reached last_at steps usefulness;
    seen::theory::Birth {} new finish informed;
    seen::tree::Heard {id name parent at hop message repeats children below};
    seen::tree::Numbers {reached nodes messages news repeats lost in_flight last_hop redundancy};
    seen::tree::Tree {rumor words is_whole began_at until nodes repeats numbers} of heard_by by_hop fertile layout in_words numbers_in_words csv;
    seen::tree::TreeLayout {seats rows depth};
    seen::tree::TreeSeat {place row depth};
    seen::why::Answer {node origin question sentence chain chances};
    seen::why::Cause {at line schedule};
    seen::why::Chance {at sentence cause};
    seen::why::Hop {number from to sent_at at was_asked sentence};
    session::Passing {} GoesOn Over CameAbout Asks Ended Stuck;
    session::Session {history title story notes scenario playback} scenario opened run seed is_moving is_on_errand under_way will_have_done go_there
        say_when_there go_on_all_the_way asks play pause play_on set_out go_on give step schedule link link_to_sweep to_json to_script has_begun;
    session::address::Extent {} Setup Commands Moment;
    session::address::Link {scenario seed commands end moment given selected sweep} to stopped_at given_in_all begin encode decode;
    session::background::Job {} new band;
    session::background::Purposed {run commands rumor};
    session::comparison::Comparison {runs places lines sentences parted_at now until} in_words;
    session::comparison::Follower {} new simulation run is_there stuck follow;
    session::contest::Contest {} of entrants;
    session::contest::Entrant {choice figures was_stopped};
    session::encoding::Text {text notes};
    session::history::Comparing {} new go_on;
    session::history::Difference {} None TooFar;
    session::history::Fork {parent at steps why};
    session::history::Glimpse {} go_on;
    session::history::Held {copies apart bytes bytes_max};
    session::history::History {} compare marks set_out set_out_before_command is_on_its_way next_name destination stay go_on seek seek_steps is_at_start
        seek_start seek_live set_out_back step_back step begin_step set_out_round_back round_back run_until can_undo can_redo set_out_undone undo undo_last
        set_out_redone redo new alone runs run current simulation glimpse begin_glimpse is_live live_at next_at is_untouched has_more beginning give begin
        go_on_with_command schedule set_out_varied vary vary_aside run_to_in catch_up_in branch held set_out_to_run switch rename delete set_out_deleting
        bookmark forget_bookmark;
    session::history::Mark {at kind what is_to_come};
    session::history::MarkKind {} Violation Bookmark Fork Kill Cut Heal Freeze Thaw Restart Spawn Command;
    session::history::Run {id name fork bookmarks} live refused recording to_come left goes_to recorded_end is_open_ended giver;
    session::import::Graph {labels links notes};
    session::import::GraphForm {} EdgeList AdjacencyList Coordinates Sif Dot Xml Gml Pajek Json Unread;
    session::import::ImportError {line column sentence};
    session::incidents::Incident {slug text} title;
    session::keeping::KeptRun {title story link} label text is_of;
    session::keeping::Shelf {} read latest others at before take;
    session::opening::Content {} Recording Script of_bytes;
    session::opening::Opened {title story scenario beginning moment given selected sweep notes patience} link bytes file graph recording;
    session::opening::Opening {} link bytes file worked title moment under_way asks go_on_all_the_way go_on;
    session::opening::Progress {} GoesOn Asks Opened;
    session::papers::Papers {table} of published progress violations found script;
    session::performance::Performance {simulation} of resumed_at resumed_with left waiting refused has_more forget_the_rest know_it_goes_to goes_to planned
        is_by_file to_come last_to_come is_open_ended recording planned_by_hand take_back forget_plans_from loosen work set_up set_up_in catch_up_in
        go_on_with_command is_due finish finish_in_pieces finish_within schedule plan schedule_all run_until run_to run_to_in next_at step begin_step;
    session::performance::Refused {given why};
    session::performance::ScriptAction {} Do Run;
    session::performance::ScriptError {line sentence};
    session::performance::Step {line at action};
    session::performance::StopReason {} Deadline Work CameAbout;
    session::pieces::Undertaking<session::sweep::Sweeping> {work is_running spent_ms} of done is_over;
    session::playback::Playback {is_playing speed} play pause speed due passed keeping;
    session::playback::Speed {label spoken factor};
    session::retelling::Retelling {} new of work percent told;
    session::scenario::Editions {offered former} BUILT_IN;
    session::scenario::Reading {} new go_on finish percent work script;
    session::scenario::Scenario {slug text} title edition set_up script;
    session::scenario::Script {title story seed sweep steps notes} parse end begin change lines;
    session::survival::Survival {} new is_over work aftermath;
    session::sweep::Gauge {} Share Agreed Messages ALL of write;
    session::sweep::Grid {} of of_run check file sweep values called run script begin made heading cells;
    session::sweep::GridPoint {runs} add agreed agreed_by messages_by means share;
    session::sweep::RunResult {run agreed_at messages bytes coverage_ppm};
    session::sweep::Sweeping {grid trouble} of points progress limit closer table one_of;
    session::sweep::SweptRun {} go_on;
    session::timeline::MarkGroup {ats kind what is_to_come};
    session::timeline::RunRow {id name depth origin live_at coverage sent is_current};
    session::timeline::Strip {live_at goes_to is_live run marks to_come refused points can_undo before can_redo has_bookmark};
    simulation::Ailments {slow drift lie};
    simulation::Awaited {} Nothing Agreement;
    simulation::Ending {} At When;
    simulation::Forger {} Hand Liar Amnesiac;
    simulation::Gone {at favourite version last_entry};
    simulation::Health {} now by_hand by_schedules;
    simulation::Member {node status by health accused last_entry revision};
    simulation::Ran {} ToTheEnd OutOfWork;
    simulation::Schedule {number plan since next_at in_force_since strikes in_vain};
    simulation::Schedules {} all next_at;
    simulation::Simulation {} apply why_not ending has_come_about so_already run_until_either begin is_amid_command go_on_with_command follow begin_following
        follow_until holds_newest islands greatest_part why_in_vain schedules meant links_by_hand summary new with_people forgo_log anew replay step run_until
        run_at_most run_to is_over events_at moment step_until point now recording seed commands commands_after steps stands_at_its_last_step weight_beside
        remember_like series traffic settings choice topology directory members gone favourite_of last_entry outlasts_a_round can_tell network coverage
        usefulness journal invariants fingerprint events work next_at round;
    simulation::Stored {} new restored now steps weight_beside weight_of_room;
    topology::Topology {} Ring Line Star Complete Random Tree Grid Torus Regular ErdosRenyi WattsStrogatz BarabasiAlbert Cube Imperfect Bridge RANDOM_MAX
        REGULAR_MAX NEAREST_MAX FORMS NAMES called links;
}
