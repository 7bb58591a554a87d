//! The part of the Spread view that only the page has: the curve and the cost of the followed book.

pub(crate) mod book_chart;
pub(crate) mod book_curve;
