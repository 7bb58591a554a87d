//! `watercooler serve`: the page, served by the program itself.

#[cfg(any(test, feature = "site"))]
mod site;

/// Serves the page on this machine until the program is stopped.
///
/// # Errors
/// One sentence if the port is taken.
#[cfg(feature = "site")]
pub(super) fn serve(port: u16) -> Result<bool, String> {
    use super::output::{check_printed, print};

    let packed = include_bytes!(env!(
        "WATERCOOLER_SITE",
        "the feature site needs a packed site; make package builds both"
    ));
    let site = site::Site::unpack(packed).expect("BUG: make package writes a tar file");
    let server = site::listen(port)?;
    print(&format!(
        "http://{}/   (Ctrl+C stops it)\n",
        server.server_addr()
    ));
    check_printed()?;
    site.answer_all(&server);
    Ok(true)
}

#[cfg(not(feature = "site"))]
pub(super) fn serve(_port: u16) -> Result<bool, String> {
    Err(
        "this build does not contain the page; in a clone of the source, make serve opens it, and make package \
         builds a command with the page in it"
            .to_owned(),
    )
}
