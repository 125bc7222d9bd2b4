/* The scripts of web/robot in an isolated world: they share a page's document, but not its
 * JavaScript. Old pages replace Array.from, JSON or Map, which breaks whatever runs among them, the
 * driver's own scripts too. window: the handle of the one in front, which is its top frame's id;
 * or the id of a frame in it. Errors are those of webdriver_call. */
#pragma once
#include "robot/webdriver.h"

/* From now on the scripts overhear the timers, requests and alerts of the window in front, and of
 * each page that comes in it. */
enum gz_err page_world_witness(struct webdriver *w);
/* The script runs in each document of the window in front, now and whenever one comes. */
enum gz_err page_world_keep_script(struct webdriver *w, struct bytes script);
/* __robot.function(...arguments), awaited. A page that is new gets the scripts first. *value: a new
 * reference; JSON's null where a dialogue came between. An element in it is `true`, and is kept for
 * the two that follow. */
enum gz_err page_world_call(struct webdriver *w, const char *window, const char *function,
                            const json_t *arguments, json_t **value);
/* Files into the kept field. paths: texts. GZ_MISSING: the field is gone. GZ_CONFLICT: it
 * cannot take them; *why. */
enum gz_err page_world_attach(struct webdriver *w, const char *window, const json_t *paths,
                              struct buf *why);
/* Where the kept element stands, as a clip of Page.captureScreenshot. GZ_MISSING: it is gone. */
enum gz_err page_world_box(struct webdriver *w, const char *window, json_t **box);
