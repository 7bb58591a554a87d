//! Link settings, and their effect on a single message.

use std::hint::cold_path;
use std::rc::Rc;

use crate::base::ratio::Ratio;
use crate::base::rng::{Draw, Purpose, Seed, Stream};
use crate::base::time::{SimTime, Span};
use crate::message::NodeId;
use crate::message::node_map::NodeMap;

use super::bandwidth::{Bandwidth, Order};
use super::cities::City;
use super::cuts::Cuts;
use super::latency::Latency;
use super::loss::{LinkDraws, Loss};
use super::regions::Region;

/// The links that a setting applies to. For each link the most specific setting applies; the selectors are listed from
/// general to specific.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LinkSelector {
    /// All links.
    Everywhere,
    /// All links to a node.
    To(NodeId),
    /// All links from a node.
    From(NodeId),
    /// The link from one node to another.
    Link(NodeId, NodeId),
}

/// A setting of links. `None` removes it, so that the next less specific setting applies, or the default.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkSetting {
    /// The share of messages lost. Default: none. At 100% news never leaves its origin.
    Loss(Option<Loss>),
    /// The share of messages duplicated. Default: none. At 100% everything arrives twice.
    Duplicate(Option<Ratio>),
    /// The latency. Default: always 100 ms. At zero everything happens at one instant; far above the gossip period,
    /// news is old when it arrives.
    Latency(Option<Latency>),
    /// The bandwidth. Default: unlimited.
    Bandwidth(Option<Bandwidth>),
    /// Whether messages can overtake each other. Default: they can.
    Order(Option<Order>),
}

/// All link settings and cuts.
#[derive(Clone, Debug)]
pub(crate) struct Links {
    /// The general loss. Default: none.
    pub loss: Loss,
    /// The general share of messages duplicated. Default: none.
    pub duplicate: Ratio,
    /// The general latency. Default: always 100 ms.
    latency: Latency,
    /// The general bandwidth. Default: unlimited.
    bandwidth: Bandwidth,
    /// The general order. Default: free.
    order: Order,
    /// Whether all links have the same settings.
    is_homogeneous: bool,
    /// Whether any link has a bandwidth or keeps an order.
    is_shaped: bool,
    /// When any latency was last changed.
    changed_at: SimTime,
    /// Cuts made by a person. Default: none.
    pub cuts: Cuts,
    /// Cuts made by scheduled faults: independent layers, in order of number. Default: none.
    layers: Vec<(u32, Cuts)>,
    /// Links with settings of their own, each in one direction, in order.
    by_link: Vec<((NodeId, NodeId), Overrides)>,
    /// Nodes with settings for the links from them, in order.
    senders: Vec<(NodeId, Overrides)>,
    /// Nodes with settings for the links to them, in order.
    receivers: Vec<(NodeId, Overrides)>,
    /// The city of each node, in order of creation. Shared between snapshots until one of them changes it.
    cities: Rc<NodeMap<City>>,
}

/// The specific settings of one link, or of all links from or to one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Overrides {
    loss: Option<Loss>,
    duplicate: Option<Ratio>,
    latency: Option<Latency>,
    bandwidth: Option<Bandwidth>,
    order: Option<Order>,
}

impl Overrides {
    /// Returns the settings that are present.
    fn settings(&self) -> impl Iterator<Item = LinkSetting> {
        let all = [
            self.loss.map(|loss| LinkSetting::Loss(Some(loss))),
            self.duplicate
                .map(|share| LinkSetting::Duplicate(Some(share))),
            self.latency
                .clone()
                .map(|latency| LinkSetting::Latency(Some(latency))),
            self.bandwidth
                .map(|bandwidth| LinkSetting::Bandwidth(Some(bandwidth))),
            self.order.map(|order| LinkSetting::Order(Some(order))),
        ];
        all.into_iter().flatten()
    }
}

/// Changes the settings of one key in a sorted list. Removes the entry if no settings are left.
fn change<K: Ord + Copy>(
    list: &mut Vec<(K, Overrides)>,
    key: K,
    change: impl FnOnce(&mut Overrides),
) {
    let at = list
        .binary_search_by_key(&key, |(key, _)| *key)
        .unwrap_or_else(|at| {
            list.insert(at, (key, Overrides::default()));
            at
        });
    change(&mut list[at].1);
    if list[at].1 == Overrides::default() {
        list.remove(at);
    }
}

/// The settings that decide the journey of a message.
#[derive(Clone, Copy, Debug)]
pub(super) struct LinkConditions {
    loss: Loss,
    uniform_latency: Option<(Span, u32)>,
    /// Whether no link at all is cut.
    is_whole: bool,
}

/// The journey of one message over one link, once it is transmitted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Transmission {
    /// The latency: the time until it arrives, even if it is lost or cut before.
    pub whole: Span,
    /// The time until it arrives, is lost or is cut; at most `whole`.
    pub ends: Span,
    /// The outcome.
    pub fate: DeliveryOutcome,
}

/// The outcome of a message, as decided by the link.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DeliveryOutcome {
    /// It reaches the other end.
    Arrives,
    /// It is lost at random.
    Lost,
    /// It was sent while the link was cut.
    Cut,
}

impl Default for Links {
    fn default() -> Self {
        Self {
            loss: Loss::NONE,
            duplicate: Ratio::NONE,
            latency: Latency::USUAL,
            bandwidth: Bandwidth::Unlimited,
            order: Order::Free,
            is_homogeneous: true,
            is_shaped: false,
            changed_at: SimTime::ZERO,
            cuts: Cuts::default(),
            layers: Vec::new(),
            by_link: Vec::new(),
            senders: Vec::new(),
            receivers: Vec::new(),
            cities: Rc::default(),
        }
    }
}

impl Links {
    /// Applies a setting to the selected links, or removes it.
    pub(crate) fn set(&mut self, selector: LinkSelector, setting: LinkSetting, now: SimTime) {
        if matches!(setting, LinkSetting::Latency(_)) {
            self.changed_at = now;
        }
        let apply = |overrides: &mut Overrides| match setting.clone() {
            LinkSetting::Loss(loss) => overrides.loss = loss,
            LinkSetting::Duplicate(share) => overrides.duplicate = share,
            LinkSetting::Latency(latency) => overrides.latency = latency,
            LinkSetting::Bandwidth(bandwidth) => overrides.bandwidth = bandwidth,
            LinkSetting::Order(order) => overrides.order = order,
        };
        match selector {
            LinkSelector::Link(from, to) => change(&mut self.by_link, (from, to), apply),
            LinkSelector::From(from) => change(&mut self.senders, from, apply),
            LinkSelector::To(to) => change(&mut self.receivers, to, apply),
            LinkSelector::Everywhere => match setting {
                LinkSetting::Loss(loss) => self.loss = loss.unwrap_or(Loss::NONE),
                LinkSetting::Duplicate(share) => self.duplicate = share.unwrap_or(Ratio::NONE),
                LinkSetting::Latency(latency) => self.latency = latency.unwrap_or(Latency::USUAL),
                LinkSetting::Bandwidth(bandwidth) => self.bandwidth = bandwidth.unwrap_or_default(),
                LinkSetting::Order(order) => self.order = order.unwrap_or_default(),
            },
        }
        self.summarise();
    }

    /// Removes the cuts and settings of the given nodes, which must be sorted.
    pub(crate) fn forget(&mut self, gone: &[NodeId], now: SimTime) {
        let stays = |id: &NodeId| gone.binary_search(id).is_err();
        self.cuts.forget(gone);
        self.layers
            .iter_mut()
            .for_each(|(_, layer)| layer.forget(gone));
        self.by_link
            .retain(|((from, to), _)| stays(from) && stays(to));
        self.senders.retain(|(id, _)| stays(id));
        self.receivers.retain(|(id, _)| stays(id));
        self.changed_at = now;
        self.summarise();
    }

    /// Updates the flags that the busiest paths check first.
    fn summarise(&mut self) {
        let shapes = |setting: &LinkSetting| {
            matches!(setting, LinkSetting::Bandwidth(_) | LinkSetting::Order(_))
        };
        self.is_homogeneous =
            self.by_link.is_empty() && self.senders.is_empty() && self.receivers.is_empty();
        self.is_shaped = self.bandwidth != Bandwidth::Unlimited
            || self.order != Order::Free
            || self.special().any(|(_, setting)| shapes(&setting));
    }

    /// Returns the settings of all links.
    pub(crate) fn general(&self) -> [LinkSetting; 5] {
        [
            LinkSetting::Loss(Some(self.loss)),
            LinkSetting::Duplicate(Some(self.duplicate)),
            LinkSetting::Latency(Some(self.latency.clone())),
            LinkSetting::Bandwidth(Some(self.bandwidth)),
            LinkSetting::Order(Some(self.order)),
        ]
    }

    /// Returns the settings that are not general: those of single links first, then from a node, then to a node, each
    /// in order.
    pub(crate) fn special(&self) -> impl Iterator<Item = (LinkSelector, LinkSetting)> {
        let links = self.by_link.iter();
        let links =
            links.map(|((from, to), overrides)| (LinkSelector::Link(*from, *to), overrides));
        let senders = self.senders.iter();
        let senders = senders.map(|(from, overrides)| (LinkSelector::From(*from), overrides));
        let receivers = self.receivers.iter();
        let receivers = receivers.map(|(to, overrides)| (LinkSelector::To(*to), overrides));
        let all = links.chain(senders).chain(receivers);
        all.flat_map(|(selector, overrides)| {
            overrides.settings().map(move |setting| (selector, setting))
        })
    }

    /// Returns the general latency.
    pub(crate) fn latency(&self) -> &Latency {
        &self.latency
    }

    /// Returns the general bandwidth.
    pub(crate) fn bandwidth(&self) -> Bandwidth {
        self.bandwidth
    }

    /// Returns the general order.
    pub(crate) fn order(&self) -> Order {
        self.order
    }

    /// Returns when any latency was last changed, or a node moved to another city.
    pub(crate) fn changed_at(&self) -> SimTime {
        self.changed_at
    }

    /// Returns whether the link from one node to another is cut, by a person or by a scheduled fault.
    #[cold]
    #[inline(never)]
    pub(crate) fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        self.cuts.is_cut(from, to) || self.layers.iter().any(|(_, layer)| layer.is_cut(from, to))
    }

    /// Returns whether nothing is cut, by a person or by a scheduled fault.
    #[inline]
    pub(crate) fn is_whole(&self) -> bool {
        self.cuts.is_empty() && self.layers.is_empty()
    }

    /// Returns the cuts made by scheduled faults, in order of number.
    pub(crate) fn layers(&self) -> &[(u32, Cuts)] {
        &self.layers
    }

    /// Returns a layer of cuts for changes; adds it if it does not exist.
    pub(crate) fn layer(&mut self, number: u32) -> &mut Cuts {
        let found = self.layers.binary_search_by_key(&number, |(n, _)| *n);
        let at = found.unwrap_or_else(|at| {
            self.layers.insert(at, (number, Cuts::default()));
            at
        });
        &mut self.layers[at].1
    }

    /// Removes a layer of cuts; all other cuts stay.
    pub(crate) fn take_layer(&mut self, number: u32) {
        self.layers.retain(|(n, _)| *n != number);
    }

    /// Replaces all settings by those of `others`, but keeps the cuts and the places of nodes.
    pub(crate) fn copy_settings(&mut self, others: Self, now: SimTime) {
        let cuts = std::mem::take(&mut self.cuts);
        let layers = std::mem::take(&mut self.layers);
        let cities = std::mem::take(&mut self.cities);
        *self = Self {
            cuts,
            layers,
            cities,
            changed_at: now,
            ..others
        };
    }

    /// Returns the most specific setting of one kind for a link; `None` if only the general one applies.
    #[inline(never)]
    fn overridden<T>(
        &self,
        from: NodeId,
        to: NodeId,
        of: impl Fn(&Overrides) -> Option<&T>,
    ) -> Option<&T> {
        let of_link = self
            .by_link
            .binary_search_by_key(&(from, to), |(key, _)| *key);
        let of_link = of_link.ok().and_then(|at| of(&self.by_link[at].1));
        let side = |list: &'_ [(NodeId, Overrides)], id: NodeId| {
            list.binary_search_by_key(&id, |(key, _)| *key).ok()
        };
        let of_sender = || side(&self.senders, from).and_then(|at| of(&self.senders[at].1));
        let of_receiver = || side(&self.receivers, to).and_then(|at| of(&self.receivers[at].1));
        of_link.or_else(of_sender).or_else(of_receiver)
    }

    /// Returns the loss and the latency of a link.
    #[inline(always)]
    pub(crate) fn ways(&self, from: NodeId, to: NodeId) -> (Loss, &Latency) {
        // Most runs treat all links alike, and skip the search.
        if self.is_homogeneous {
            return (self.loss, &self.latency);
        }
        cold_path();
        let loss = self
            .overridden(from, to, |overrides| overrides.loss.as_ref())
            .copied();
        let latency = self.overridden(from, to, |overrides| overrides.latency.as_ref());
        (loss.unwrap_or(self.loss), latency.unwrap_or(&self.latency))
    }

    /// Returns the shortest possible latency of a link.
    #[inline(always)]
    pub(crate) fn least(&self, from: NodeId, to: NodeId) -> Span {
        match *self.ways(from, to).1 {
            Latency::Constant(min) | Latency::Uniform { min, .. } => min,
            _ => self.nonuniform_latency(from, to, None),
        }
    }

    /// Returns the latency of a link for a draw, or the least. Apart from the usual latencies, so that those stay short.
    #[cold]
    #[inline(never)]
    fn nonuniform_latency(&self, from: NodeId, to: NodeId, draw: Option<Draw>) -> Span {
        match self.ways(from, to).1 {
            Latency::Cities => self.city(from).latency_to(self.city(to)),
            Latency::Regions => Region::of(from).latency_to(Region::of(to)),
            latency => draw.map_or_else(|| latency.min(), |draw| latency.sample(draw)),
        }
    }

    /// Returns the number of links and nodes with settings of their own.
    pub(crate) fn own_settings(&self) -> usize {
        self.by_link.len() + self.senders.len() + self.receivers.len()
    }

    /// Returns whether any link has a bandwidth or keeps an order.
    #[inline(always)]
    pub(crate) fn is_shaped(&self) -> bool {
        self.is_shaped
    }

    /// Returns the bandwidth and the order of a link.
    pub(crate) fn shape(&self, from: NodeId, to: NodeId) -> (Bandwidth, Order) {
        let bandwidth = self.overridden(from, to, |overrides| overrides.bandwidth.as_ref());
        let order = self.overridden(from, to, |overrides| overrides.order.as_ref());
        (
            *bandwidth.unwrap_or(&self.bandwidth),
            *order.unwrap_or(&self.order),
        )
    }

    // -- cities --

    /// Assigns a city to a new node, in turn.
    pub(crate) fn add_node(&mut self, id: NodeId) {
        let city = City::of_place(self.cities.len());
        Rc::make_mut(&mut self.cities).add(id, city);
    }

    /// Moves a node to a city.
    pub(crate) fn place_in(&mut self, id: NodeId, city: City, now: SimTime) {
        if let Some(place) = Rc::make_mut(&mut self.cities).get_mut(id) {
            *place = city;
            self.changed_at = now;
        }
    }

    /// Returns the city of a node; the first city for a node that does not exist.
    pub(crate) fn city(&self, id: NodeId) -> City {
        self.cities.get(id).copied().unwrap_or(City::of_place(0))
    }

    /// Returns the name of a node's city or region, if the latency of any link depends on it.
    pub(crate) fn place_name(&self, id: NodeId) -> Option<&'static str> {
        if self.has_cities() {
            return Some(self.city(id).name());
        }
        let is_regions = |setting| setting == LinkSetting::Latency(Some(Latency::Regions));
        let has_regions = self.latency == Latency::Regions
            || self.special().any(|(_, setting)| is_regions(setting));
        has_regions.then(|| Region::of(id).name())
    }

    /// Returns whether the latency of any link depends on cities.
    pub(crate) fn has_cities(&self) -> bool {
        let is_cities = |setting| setting == LinkSetting::Latency(Some(Latency::Cities));
        self.latency == Latency::Cities || self.special().any(|(_, setting)| is_cities(setting))
    }

    // -- single messages --

    /// Returns whether message number `nth` of a link is duplicated.
    ///
    /// The random draw depends only on the link and the number. A higher share duplicates every message that a lower
    /// share does.
    #[inline]
    pub(crate) fn is_duplicated(&self, seed: Seed, from: NodeId, to: NodeId, nth: u64) -> bool {
        // Most runs duplicate nothing, and skip the search.
        if self.is_homogeneous && self.duplicate == Ratio::NONE {
            return false;
        }
        let of_link = self.overridden(from, to, |overrides| overrides.duplicate.as_ref());
        let share = *of_link.unwrap_or(&self.duplicate);
        let draws = Stream::new(seed, Purpose::Duplicate, link_number(from, to));
        share != Ratio::NONE && draws.draw(nth).happens(share.ppm())
    }

    /// Returns whether all links are alike, and neither duplicate messages nor make them wait for each other.
    #[inline(always)]
    pub(super) fn is_plain(&self) -> bool {
        self.is_homogeneous && !self.is_shaped && self.duplicate == Ratio::NONE
    }

    /// Returns what the messages of a link have in common, and those of all links if they are [plain](Self::is_plain).
    #[inline(always)]
    pub(super) fn conditions(&self, from: NodeId, to: NodeId) -> LinkConditions {
        let (loss, latency) = self.ways(from, to);
        LinkConditions {
            loss,
            uniform_latency: latency.uniform_range(),
            is_whole: self.is_whole(),
        }
    }

    #[inline(always)]
    pub(super) fn draw_transmission(
        &self,
        draws: &LinkDraws,
        conditions: LinkConditions,
        from: NodeId,
        to: NodeId,
        nth: u64,
    ) -> Transmission {
        let link = link_number(from, to);
        let whole = match conditions.uniform_latency {
            Some((least, 1)) => least,
            uniform_range => {
                let draw = draws.latency.of(link).draw(nth);
                match uniform_range {
                    Some((least, count)) => {
                        Span::from_micros(least.as_micros() + u64::from(draw.below(count)))
                    }
                    None => self.nonuniform_latency(from, to, Some(draw)),
                }
            }
        };
        let fate = if !conditions.is_whole && self.is_cut(from, to) {
            DeliveryOutcome::Cut
        } else if conditions.loss.loses(draws, link, nth) {
            DeliveryOutcome::Lost
        } else {
            let ends = whole;
            let fate = DeliveryOutcome::Arrives;
            return Transmission { whole, ends, fate };
        };
        // In the middle half of the way, so that the page can show where.
        let place = 250 + draws.drop_point.of(link).draw(nth).below(500);
        let ends = Span::from_micros(whole.as_micros() * u64::from(place) / 1_000);
        Transmission { whole, ends, fate }
    }
}

/// Returns the key of a link's random draws.
fn link_number(from: NodeId, to: NodeId) -> u64 {
    u64::from(from.0) << 32 | u64::from(to.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Links {
        /// Returns the journey of message number `nth` of a link; of its duplicate, if [`SECOND_COPY`](super::SECOND_COPY)
        /// is added.
        ///
        /// The random draws depend only on the link and the number. A higher loss loses every message that a lower loss
        /// does.
        pub(crate) fn passage(
            &self,
            seed: Seed,
            from: NodeId,
            to: NodeId,
            nth: u64,
        ) -> Transmission {
            self.draw_transmission(
                &LinkDraws::new(seed),
                self.conditions(from, to),
                from,
                to,
                nth,
            )
        }
    }

    const SEED: Seed = Seed(7);
    const A: NodeId = NodeId(81);
    const B: NodeId = NodeId(82);
    const C: NodeId = NodeId(83);
    const ONE_WAY: LinkSelector = LinkSelector::Link(A, B);

    #[test]
    fn a_lower_loss_loses_a_subset_of_the_messages() {
        let lost_at = |percent: u32| {
            let links = Links {
                loss: Ratio::from_ppm(percent * 10_000).into(),
                ..Links::default()
            };
            let is_lost = |nth: &u64| links.passage(SEED, A, B, *nth).fate == DeliveryOutcome::Lost;
            (0..1_000).filter(is_lost).collect::<Vec<u64>>()
        };
        let few = lost_at(10);
        let many = lost_at(30);
        assert!((70..130).contains(&few.len()), "{}", few.len());
        assert!((250..350).contains(&many.len()), "{}", many.len());
        assert!(few.iter().all(|nth| many.contains(nth)), "not a subset");
        assert_eq!(lost_at(0).len(), 0);
        assert_eq!(lost_at(100).len(), 1_000);
    }

    #[test]
    fn a_lower_share_duplicates_a_subset_of_the_messages() {
        let twice_at = |percent: u32, links: &mut Links| {
            links.duplicate = Ratio::from_ppm(percent * 10_000);
            let nths = 0..1_000_u64;
            nths.filter(|nth| links.is_duplicated(SEED, A, B, *nth))
                .collect::<Vec<u64>>()
        };
        let mut links = Links::default();
        let few = twice_at(10, &mut links);
        let many = twice_at(30, &mut links);
        assert!((70..130).contains(&few.len()), "{}", few.len());
        assert!((250..350).contains(&many.len()), "{}", many.len());
        assert!(few.iter().all(|nth| many.contains(nth)), "not a subset");
        assert_eq!(twice_at(0, &mut links).len(), 0);
        let duplicate_one_way = |share, links: &mut Links| {
            links.set(ONE_WAY, LinkSetting::Duplicate(Some(share)), SimTime::ZERO);
        };
        duplicate_one_way(Ratio::ALL, &mut links);
        assert_eq!(twice_at(0, &mut links).len(), 1_000, "its own");
        duplicate_one_way(Ratio::NONE, &mut links);
        assert_eq!(twice_at(100, &mut links).len(), 0, "its own");
        assert!(
            links.is_duplicated(SEED, B, A, 0),
            "the other way is another link"
        );
    }

    #[test]
    fn a_setting_of_one_link_does_not_affect_others() {
        let mut links = Links::default();
        let before: Vec<_> = (0..100).map(|n| links.passage(SEED, B, A, n)).collect();
        let second = Latency::Constant(Span::from_secs(1));
        links.set(
            ONE_WAY,
            LinkSetting::Loss(Some(Ratio::ALL.into())),
            SimTime::ZERO,
        );
        links.set(ONE_WAY, LinkSetting::Latency(Some(second)), SimTime::ZERO);
        let Transmission { whole, fate, .. } = links.passage(SEED, A, B, 0);
        assert_eq!((whole, fate), (Span::from_secs(1), DeliveryOutcome::Lost));
        let after: Vec<_> = (0..100).map(|n| links.passage(SEED, B, A, n)).collect();
        assert_eq!(before, after);
    }

    #[test]
    fn messages_on_a_cut_link_are_cut_with_any_random_draws() {
        let mut links = Links {
            loss: Ratio::from_ppm(500_000).into(),
            ..Links::default()
        };
        let before: Vec<_> = (0..100).map(|n| links.passage(SEED, A, B, n)).collect();
        links.cuts.cut(A, B);
        for nth in 0..100 {
            let Transmission { whole, ends, fate } = links.passage(SEED, A, B, nth);
            assert_eq!(fate, DeliveryOutcome::Cut);
            assert!(ends < whole && ends >= Span::from_millis(25), "{ends}");
            assert_ne!(links.passage(SEED, B, A, nth).fate, DeliveryOutcome::Cut);
        }
        links.cuts.heal();
        let after: Vec<_> = (0..100).map(|n| links.passage(SEED, A, B, n)).collect();
        assert_eq!(before, after, "a cut uses up no draws");
    }

    #[test]
    fn a_message_is_lost_in_the_middle_half_of_its_way() {
        let links = Links {
            loss: Ratio::ALL.into(),
            ..Links::default()
        };
        for nth in 0..100 {
            let Transmission { whole, ends, fate } = links.passage(SEED, A, B, nth);
            assert_eq!(
                (whole, fate),
                (Span::from_millis(100), DeliveryOutcome::Lost)
            );
            assert!((25_000..75_000).contains(&ends.as_micros()), "{ends}");
        }
    }

    #[test]
    fn the_most_specific_setting_applies_and_can_be_removed() {
        let ms = |n| LinkSetting::Latency(Some(Latency::Constant(Span::from_millis(n))));
        let mut links = Links::default();
        let took = |links: &Links| {
            [(A, B), (A, C), (C, B), (B, A), (B, C)]
                .map(|(from, to)| links.passage(SEED, from, to, 0).whole.as_micros() / 1_000)
        };
        assert_eq!(took(&links), [100; 5]);
        let all = [
            (LinkSelector::Everywhere, 2, [2, 2, 2, 2, 2]),
            (LinkSelector::To(B), 3, [3, 2, 3, 2, 2]),
            (LinkSelector::From(A), 5, [5, 5, 3, 2, 2]),
            (ONE_WAY, 7, [7, 5, 3, 2, 2]),
        ];
        for (selector, n, expected) in all {
            links.set(selector, ms(n), SimTime::ZERO);
            assert_eq!(took(&links), expected, "{selector:?}");
        }
        assert_eq!(links.special().count(), 3);
        // Whatever the order of removal, the remaining settings apply as if no others had existed.
        links.set(
            LinkSelector::From(A),
            LinkSetting::Latency(None),
            SimTime::ZERO,
        );
        assert_eq!(took(&links), [7, 2, 3, 2, 2]);
        links.set(ONE_WAY, LinkSetting::Latency(None), SimTime::ZERO);
        assert_eq!(took(&links), [3, 2, 3, 2, 2]);
        links.set(
            LinkSelector::Everywhere,
            LinkSetting::Latency(None),
            SimTime::ZERO,
        );
        assert_eq!(took(&links), [3, 100, 3, 100, 100]);
        links.set(
            LinkSelector::To(B),
            LinkSetting::Latency(None),
            SimTime::ZERO,
        );
        assert_eq!(took(&links), [100; 5]);
        assert_eq!(links.special().count(), 0, "nothing is left over");
    }

    #[test]
    fn each_kind_of_setting_is_resolved_independently() {
        let mut links = Links::default();
        let fast = Bandwidth::Limited { rate: 9, queue: 1 };
        for (selector, setting) in [
            (LinkSelector::From(A), LinkSetting::Order(Some(Order::Kept))),
            (LinkSelector::To(B), LinkSetting::Bandwidth(Some(fast))),
            (ONE_WAY, LinkSetting::Loss(Some(Ratio::ALL.into()))),
        ] {
            links.set(selector, setting, SimTime::ZERO);
        }
        let of = |from, to| (links.shape(from, to), links.passage(SEED, from, to, 0).fate);
        assert_eq!(of(A, B), ((fast, Order::Kept), DeliveryOutcome::Lost));
        assert_eq!(
            of(A, C),
            (
                (Bandwidth::Unlimited, Order::Kept),
                DeliveryOutcome::Arrives
            )
        );
        assert_eq!(of(C, B), ((fast, Order::Free), DeliveryOutcome::Arrives));
        assert_eq!(
            of(B, A),
            (
                (Bandwidth::Unlimited, Order::Free),
                DeliveryOutcome::Arrives
            )
        );
    }

    #[test]
    fn latency_between_cities_is_half_the_measured_round_trip() {
        let mut links = Links::default();
        [A, B, C].into_iter().for_each(|id| links.add_node(id));
        links.set(
            LinkSelector::Everywhere,
            LinkSetting::Latency(Some(Latency::Cities)),
            SimTime::ZERO,
        );
        let took = |links: &Links, from, to| links.passage(SEED, from, to, 0).whole.to_string();
        assert_eq!(took(&links, A, B), "17ms", "Dallas to Toronto");
        let london = City::named("London").expect("London");
        links.place_in(B, london, SimTime::from_micros(9));
        assert_eq!(links.changed_at(), SimTime::from_micros(9));
        assert_eq!(took(&links, A, B), "56.5ms", "Dallas to London");
        assert_eq!(took(&links, C, B), "37.5ms", "Washington to London");
        assert_eq!(links.least(C, B).to_string(), "37.5ms");
        links.place_in(A, london, SimTime::ZERO);
        assert_eq!(took(&links, A, B), "1ms", "within London");
    }
}
