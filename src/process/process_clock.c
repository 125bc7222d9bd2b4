#include "process/process_clock.h"

#include <stdio.h>

#include "core/self_signed.h"
#include "process/process_config.h"
#include "witness/unchecked_clock.h"

enum gz_err process_open_clock(const struct config *c, const struct policy *policy,
                               struct witness_clock_check **out)
{
    const bool  asks = strcmp(config_text(c, "clock_check"), "peers") == 0;
    char        texts[POLICY_MEMBERS_MAX][PROCESS_URL_MAX + 1];
    const char *urls[POLICY_MEMBERS_MAX];
    size_t      n = 0;
    if (asks && policy_is_self_signed(policy)) return unchecked_clock_open(out);
    for (size_t i = 0; i < policy_count_witnesses(policy); i++) {
        struct bytes url;
        (void)policy_witness(policy, i, &url);
        if (url.n == 0 || url.n > PROCESS_URL_MAX) continue;
        (void)snprintf(texts[n], sizeof texts[n], "%.*s", (int)url.n, (const char *)url.p);
        urls[n] = texts[n];
        n++;
    }
    return witness_clock_open(asks ? WITNESS_CLOCK_PEERS : WITNESS_CLOCK_KERNEL, urls, n, out);
}
