/* Runs the scripts of web/robot in an isolated JavaScript context, which shares the page's DOM but
 * not its globals. This is needed because old pages replace Array.from, JSON or Map, which breaks
 * any script in their own context. `window` is a frame's ID; a window's handle is also the ID of
 * its top frame. The functions return GZ_IO if the browser does not answer, GZ_BUSY if a dialog
 * blocks it, GZ_MISSING if the window is gone, and GZ_MALFORMED for other browser errors. */
#pragma once
#include "robot/webdriver.h"

/* Installs the script that monitors a page's timers, network requests and alerts. Call this in a
 * new session before its first page. The script then precedes each page's own, in every window. */
enum gz_err page_script_install_activity_monitor(struct webdriver *w, struct buf *why);
/* Runs the script in every current and future document of the browser's active window. */
enum gz_err page_script_inject_on_every_load(struct webdriver *w, struct bytes script);
/* Calls and awaits __robot.function(...arguments) in the page. The robot's scripts are first loaded
 * if the page lacks them. *value receives a new reference, which is JSON null if a dialog
 * interrupted the call. A DOM element in the result appears as `true`, and is kept for
 * page_script_attach_files and page_script_element_bounds. */
enum gz_err page_script_call(struct webdriver *w, const char *window, const char *function,
                             const json_t *arguments, json_t **value);
/* Puts files into the input field that the last page_script_call returned. `paths` is an array of
 * strings. Returns GZ_MISSING if the field is gone, and GZ_CONFLICT with the reason in *why if it
 * cannot take the files. */
enum gz_err page_script_attach_files(struct webdriver *w, const char *window, const json_t *paths,
                                     struct buf *why);
/* Returns the bounding box of the element that the last page_script_call returned, as a clip for
 * Page.captureScreenshot, or GZ_MISSING if the element is gone. */
enum gz_err page_script_element_bounds(struct webdriver *w, const char *window, json_t **box);
