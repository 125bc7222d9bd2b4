/* web/robot, in the order in which its files run: what the build put inside of the program. */
#pragma once
#include "base/embedded.h"

extern const struct embedded_file page_scripts[];
extern const size_t               page_scripts_n;
/* The one that runs among a page's own scripts. */
extern const struct embedded_file witness_script[];
extern const size_t               witness_script_n;
/* Those that listen to a person, behind the others. */
extern const struct embedded_file recorder_scripts[];
extern const size_t               recorder_scripts_n;
