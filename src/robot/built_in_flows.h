/* The robot scripts in the folder flows/, embedded in the executable. */
#pragma once
#include "base/embedded.h"

extern const struct embedded_file built_in_flows[];
extern const size_t               built_in_flows_n;
