/* Browser start-up settings. They are the same for recording a robot script and for running it, so
 * that the script sees the same pages both times. */
#pragma once
#include <jansson.h>

#include "robot/browser.h"
#include "robot/chromedriver_process.h"

/* Installs the bank's CA certificates (o->ca_certificates) in the browser's `profile` folder, and
 * starts chromedriver (o->driver). On failure, *why says which of the two failed. */
enum gz_err browser_launch_driver(const struct browser_options *o, const char *profile,
                                  struct chromedriver_process *out, struct buf *why);
/* Adds the Chromium settings that the robot and the flow recorder share to the WebDriver
 * capabilities, which must already have goog:chromeOptions with args and prefs. */
enum gz_err browser_launch_add_capabilities(json_t *capabilities);
