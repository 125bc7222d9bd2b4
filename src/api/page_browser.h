/* What a browser says of itself in User-Agent. Pure. */
#pragma once
#include <stdbool.h>

/* Chromium below 97 and Safari below 16 compile WebAssembly only where a page's policy says
 * 'unsafe-eval'. False of all others, and where it is not said (NULL). */
bool browser_lacks_wasm_policy(const char *user_agent);
