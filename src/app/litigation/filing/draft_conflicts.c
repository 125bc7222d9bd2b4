#include "app/litigation/filing/draft_conflicts.h"

#include <string.h>

#include "app/litigation/collected/find_conflicts_with_robot_data.h"
#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/draft/remainder_suit.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/suit/rebuild_suit_from_filing.h"
#include "app/loan/books_claim.h"
#include "app/loan/loan_claim_calculation.h"
#include "host/json_ref.h"
#include "store/evidence/matter.h"
#include "store/robot/robot_collected_loan_data.h"

static enum gz_err compare_draft(const struct litigation_context *l, struct loaded_suit *s,
                                 struct date today, struct screening_results *out)
{
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    DEFER(json_unref) json_t                *collected = NULL;
    struct matter                            m;
    json_t                                  *draft;
    TRY(loaded_suit_get_json(s, &draft));
    if (suit_is_rebuilt_from_filing(draft)) return GZ_OK;
    TRY(matter_get_id(l->db, s->row->matter_id, &m));
    TRY(loan_facts_read_up_to_record(l->bank, l->db, bytes_str(m.handle), INT64_MAX, &facts));
    TRY(remainder_suit_narrow_facts(l, s, s->row->reference, today, &facts));
    TRY(books_claim_keep_basis(draft, &facts));
    TRY(loan_claim_calculate(&facts, suit_settings_interest_rules(l->settings, &facts), today,
                             &claim));
    TRY(loan_collected_data_read(l, &facts, &collected));
    return find_conflicts_with_robot_data(&facts, &claim.calculation, draft, collected, out);
}

/* A reason covers what its author saw. Without a newer reading, only the wording can differ. */
static bool is_overridden(const struct screening_results *stored,
                          const struct screening_result *conflict, bool is_read_since)
{
    POOL_EACH(then, *stored)
        if (then->id == conflict->id && then->override_reason != NULL &&
            (!is_read_since || strstr(then->message, conflict->reason) != NULL))
            return true;
    return false;
}

enum gz_err draft_conflicts_find(const struct litigation_context *l, struct loaded_suit *s,
                                 struct date today, struct screening_results *findings)
{
    DEFER(loan_data_collected_by_robots_fini) struct loan_data_collected_by_robots read = {0};
    DEFER(screening_results_fini) struct screening_results                         found = {0};
    enum gz_err e = loan_data_collected_by_robots_get(l->db, s->row->matter_id, &read);
    if (e == GZ_OK && read.results_until_ms != 0) e = compare_draft(l, s, today, &found);
    /* Records that cannot be calculated have outdated the draft. */
    if (e != GZ_OK) return e == GZ_MISSING || e == GZ_MALFORMED || e == GZ_LIMIT ? GZ_OK : e;
    POOL_EACH(one, found) {
        if (one->level != SCREENING_STOP ||
            is_overridden(findings, one, read.results_until_ms > s->row->drafted_ms))
            continue;
        DEFER(json_unref) json_t *row = screening_result_json(one);
        TRY(row == NULL ? GZ_MEMORY : screening_results_add_stored(findings, row));
        screening_results_last_added(findings)->facts =
            pool_copy_string(&findings->pool, bytes_str(one->facts));
        findings->warnings_n--; /* A stored result is counted as a warning. */
        findings->blocking_n++;
    }
    return pool_check_for_failed_allocation(&findings->pool);
}
