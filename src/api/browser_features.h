/* Detects browser features from the User-Agent header. */
#pragma once

/* Returns true for Chromium below 97 and Safari below 16, which compile WebAssembly only if the
 * Content-Security-Policy allows 'unsafe-eval'. Returns false for all others and for NULL. */
bool browser_wasm_needs_unsafe_eval(const char *user_agent);
