#[cfg(all(target_arch = "wasm32", feature = "ui"))]
use watercooler::components::{
    ailments::{Ailments, AilmentsProps, ailments},
    mark::sign::{ALARM, LETTER},
    verbs::at_hand,
};
use watercooler::page::first_minute::Words;

pin!(trait watercooler::session::pieces::Shared {
    fn order(&self) -> &std::rc::Rc<str> { panic!() }
    fn hand_out(&mut self, _: &dyn Fn(u64) -> bool) -> Option<u64> { panic!() }
    fn bring(&mut self, _: u64, _: &str) -> Result<(), String> { panic!() }
    fn go_on(&mut self, _: &dyn Fn() -> bool) {}
} where [Any]);
