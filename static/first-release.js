// A replacement for the scripts of the first release, whose names had no checksums. A cached page of that release loads this file, which
// reloads the page from the server.

"use strict";

if (performance.getEntriesByType("navigation")[0].type !== "reload") location.reload();
else
  document
    .querySelector("#loading progress")
    ?.replaceWith("Watercooler is being updated. Please reload the page in a few minutes.");
