#include "process/process_clock.h"

#include <stdio.h>

#include "core/self_signed.h"
#include "process/process.h"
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

static bool began_self_signed(struct bytes earlier_policies)
{
    DEFER(buf_fini) struct buf memory = {0};
    const size_t               size = policy_arena_size(earlier_policies.n);
    struct policy_history      history;
    const char                *unheard = NULL;
    if (earlier_policies.n == 0 || buf_reserve(&memory, size) != GZ_OK) return false;
    struct arena arena = {.p = memory.p, .cap = size};
    return policy_history_decode(earlier_policies, &arena, &history, &unheard) == GZ_OK &&
           policy_history_is_self_signed_at(&history, 0);
}

enum gz_err process_open_bank_clock(const struct config *c, const struct process_genesis *g,
                                    struct witness_clock_check **out)
{
    TRY(process_open_clock(c, g->genesis.policy, out));
    if (began_self_signed(buf_bytes(&g->earlier))) unchecked_clock_allow_silence(*out);
    return GZ_OK;
}
