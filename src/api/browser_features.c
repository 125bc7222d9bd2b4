#include "api/browser_features.h"

#include <stdlib.h>
#include <string.h>

enum { CHROMIUM_WITH_POLICY = 97, SAFARI_WITH_POLICY = 16 };

bool browser_wasm_needs_unsafe_eval(const char *user_agent)
{
    /* The browser engines, each with the User-Agent text that precedes its version. The first match
     * wins, because Android's WebView also says "Version/4.0". iPhone apps name only the iOS
     * version, which determines their engine. */
    static const struct {
        const char *before_version;
        long        first_with_policy;
    } engines[] = {{"Chrome/", CHROMIUM_WITH_POLICY},
                   {"iPhone OS ", SAFARI_WITH_POLICY},
                   {"iPad; CPU OS ", SAFARI_WITH_POLICY},
                   {" Version/", SAFARI_WITH_POLICY}};
    for (size_t i = 0; user_agent != NULL && i < sizeof engines / sizeof *engines; i++) {
        const char *at = strstr(user_agent, engines[i].before_version);
        if (at == NULL) continue;
        const long version = strtol(at + strlen(engines[i].before_version), NULL, 10);
        return version > 0 && version < engines[i].first_with_policy;
    }
    return false;
}
