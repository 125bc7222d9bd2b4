#include "app/litigation/motion/motion_warnings.h"

#include <string.h>

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/case_members.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define UNCONFIRMED_JUDGMENT "登记的判项尚未复核：请对照文书核对，或先在“复核判项”中确认。"

static bool judgment_awaits_reviewer(const struct loan_history *h, const char *suit)
{
    POOL_EACH(check, h->checks)
        if (check->kind == CHECK_OPERATIVE_PART && strcmp(check->suit, suit) == 0) return true;
    return false;
}

static enum gz_err warn_of_other_loan(const struct motion_suit_context *own,
                                      const struct case_loan *loan, json_t *warnings)
{
    DEFER(suit_fini) struct suit                                 row = {0};
    DEFER(motion_loan_snapshot_fini) struct motion_loan_snapshot s = {0};
    TRY(suit_get(own->l->db, bytes_str(loan->reference), &row));
    TRY(loan_history_read_records(own->l, loan->id, &s.facts));
    s.loaded = loaded_suit_init(own->l->bank, own->l->db, &row);
    TRY(loan_history_build_beside(own->l, &s.loaded, &s.facts, own->history, &s.history));
    if (!judgment_awaits_reviewer(s.history, loan->reference)) return GZ_OK;
    return json_append(warnings, json_sprintf("合同 %s：" UNCONFIRMED_JUDGMENT, loan->contract_no));
}

/* One application covers all loans of a case, and each has its own entry of the judgment. */
static enum gz_err warn_of_unconfirmed_judgments(const struct motion_suit_context *own,
                                                 json_t                           *warnings)
{
    const char               *suit = own->suit->reference;
    const struct shared_case *c = shared_case_of_suit(own->history, suit);
    if (judgment_awaits_reviewer(own->history, suit))
        TRY(json_append(warnings, json_string(UNCONFIRMED_JUDGMENT)));
    if (c == NULL) return GZ_OK;
    POOL_EACH(loan, c->loans)
        if (strcmp(loan->reference, suit) != 0) TRY(warn_of_other_loan(own, loan, warnings));
    return GZ_OK;
}

enum gz_err motion_warnings_list(const struct motion *m, const struct motion_loan_snapshot *basis,
                                 json_t **out)
{
    DEFER(json_unref) json_t *warnings = json_deep_copy(json_object_get(m->text, "notices"));
    if ((m->kind == MOTION_ENFORCEMENT || m->kind == MOTION_STATEMENT) &&
        (m->state == MOTION_DRAFT || m->state == MOTION_REVIEW))
        TRY(warn_of_unconfirmed_judgments(&basis->suit, warnings));
    return json_assign_or_fail_if_null(out, json_incref(warnings));
}
