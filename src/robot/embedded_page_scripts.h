/* The scripts of web/robot, embedded in the executable in the order in which they run. */
#pragma once
#include "base/embedded.h"

extern const struct embedded_file page_scripts[];
extern const size_t               page_scripts_n;
/* The script that observes a page's timers, requests and alerts. It is the only robot script that
 * runs in the page's own JavaScript context. */
extern const struct embedded_file witness_script[];
extern const size_t               witness_script_n;
/* The scripts that record a person's actions. They run after page_scripts. */
extern const struct embedded_file recorder_scripts[];
extern const size_t               recorder_scripts_n;
