/* The securities that an imported ledger lists. Its record case.ledger keeps them as JSON in one
 * field. Each write holds the whole list, so the newest record that has the field counts. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "litigation/memory_pool.h"
#include "litigation/security_wording.h"

#define LEDGER_SECURITIES "securities"

enum security_term {
    SECURITY_TERM_SIGNED_ON,
    SECURITY_TERM_REGISTERED, /* 正式, 预告 or 未登记 */
    SECURITY_TERM_MAX,
    SECURITY_TERM_FIXED_ON,
    SECURITY_TERMS
};
/* Their members in the record, and in a suit's collateral. */
extern const char *const security_term_members[SECURITY_TERMS];

struct ledger_security {
    enum loan_security_kind kind;
    const char             *object, *terms[SECURITY_TERMS]; /* "" is unknown */
    struct {
        const char **all; /* as defendant_find_index takes them */
        size_t       n;
    } owners;
};
struct ledger_securities {
    struct ledger_security *all;
    size_t                  n;
};
/* Both results live in the pool, which the caller checks. */
struct ledger_securities ledger_securities_read(const struct loan_facts *f,
                                                struct memory_pool      *pool);
const char *ledger_securities_encode(struct ledger_securities list, struct memory_pool *pool);
