/* Finds and runs the CometBFT executable that ships with this program. */
#pragma once
#include "base/buf.h"

/* Runs `cometbft init`, which keeps existing keys. It explains a failure on stderr. */
enum gz_err engine_program_init(const char *home);
