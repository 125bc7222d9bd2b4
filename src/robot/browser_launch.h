/* What all browsers start with, the robot's and the recorder's: so that a flow meets the pages that
 * were recorded. */
#pragma once
#include <jansson.h>

#include "robot/browser.h"
#include "robot/driver_process.h"

/* Of o: driver, and site_roots. profile: the browser's folder. Errors of driver_process_start and
 * site_roots_install. */
enum gz_err browser_launch_driver(const struct browser_options *o, const char *profile,
                                  struct driver_process *out, struct buf *why);
/* Into the capabilities for webdriver_open, which have goog:chromeOptions with args and prefs. */
enum gz_err browser_launch_add(json_t *capabilities);
