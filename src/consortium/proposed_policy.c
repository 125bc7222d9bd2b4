#include "consortium/proposed_policy.h"

void proposed_policy_fini(struct proposed_policy *p)
{
    buf_fini(&p->text);
    buf_fini(&p->memory);
}

static enum gz_err decode_proposed_text(struct bytes text, struct proposed_policy *out)
{
    const size_t room = policy_arena_size(text.n);
    const char  *why = NULL;
    if (text.n == 0) return GZ_OK;
    TRY(buf_add(&out->text, text));
    TRY(buf_reserve(&out->memory, room));
    struct arena arena = {out->memory.p, 0, room};
    return policy_decode(buf_bytes(&out->text), &arena, &out->policy, &why);
}

struct proposal_search {
    uint64_t                proposal;
    bool                    is_found;
    struct proposed_policy *out;
};

static enum gz_err take_if_wanted(void *ctx, const struct governance_file_seen *s)
{
    struct proposal_search *search = ctx;
    if (s->tx->statement.verb != GOV_PROPOSE || s->outcome->proposal != search->proposal)
        return GZ_OK;
    search->is_found = true;
    return decode_proposed_text(s->tx->policy_text, search->out);
}

enum gz_err proposed_policy_read(struct block_log *log, uint64_t proposal,
                                 struct proposed_policy *out)
{
    struct proposal_search search = {.proposal = proposal, .out = out};
    TRY(block_log_visit_governance(log, &search, take_if_wanted));
    return search.is_found ? GZ_OK : GZ_MISSING;
}

enum gz_err proposed_policy_supported_by(struct block_log *log, struct bytes statement,
                                         struct proposed_policy *out)
{
    struct gov_tx tx;
    if (gov_tx_decode(statement, ledger_suite(chain_ledger(block_log_chain(log))), &tx) != GZ_OK)
        return GZ_OK;
    const bool        is_yes = tx.statement.verb == GOV_VOTE && tx.statement.is_yes;
    const enum gz_err e = is_yes ? proposed_policy_read(log, tx.statement.proposal, out)
                                 : decode_proposed_text(tx.policy_text, out);
    return e == GZ_MISSING || e == GZ_MALFORMED ? GZ_OK : e;
}
