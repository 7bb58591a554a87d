fn on_start(book) {}
