#include "app/court/filing/missing_case_documents.h"

#include <string.h>

#include "litigation/jurisdiction_ruling.h"
#include "store/court/pending_acceptance_notices.h"

bool missing_document_is_acceptance_notice(const struct unfetched_document *p)
{
    return strcmp(p->slot, "notice") == 0 &&
           (strcmp(p->entry_code, "accepted") == 0 || strcmp(p->name, ACCEPTANCE_NOTICE_NAME) == 0);
}

const struct docket_entry *docket_entry_of_missing_document(const struct docket             *d,
                                                            const struct unfetched_document *p)
{
    const struct docket_entry *found = NULL;
    DOCKET_EACH(e, d)
        if (time_to_ms(e->recorded_at) == p->entry_ms && strcmp(e->code_name, p->entry_code) == 0)
            found = e;
    return found;
}

/* Whether the docket entry still lacks its PDF. False if a judge has since entered the same
 * decision again with the PDF. */
static bool docket_entry_lacks_pdf(const struct court_status *status, const struct docket_entry *e)
{
    const struct docket       *d = &status->progress.docket;
    const struct case_decision decision = docket_find_standing_court_decision(d);
    if (e == NULL || e->file_hash[0] != 0) return false;
    if (docket_entry_has_code(e, DOCKET_BIT(JURISDICTION_DECIDED) | DOCKET_BIT(JURISDICTION_FINAL)))
        return entry_is_jurisdiction_ruling(d, e);
    return decision.newest_entry == NULL || !docket_entry_decides_claim(e) ||
           e->index < decision.first_entry_index ||
           docket_find_entry_with_decision_pdf(status->stored, d) == NULL;
}

enum gz_err court_document_is_still_missing(const struct decoded_suit       *c,
                                            const struct unfetched_document *p, bool *is_missing)
{
    if (missing_document_is_acceptance_notice(p))
        return acceptance_notice_is_due(c->desk->db, p->filed_id, is_missing);
    *is_missing = p->entry_code[0] == 0 ||
                  docket_entry_lacks_pdf(
                      &c->status, docket_entry_of_missing_document(&c->status.progress.docket, p));
    return GZ_OK;
}

enum gz_err next_missing_case_document(const struct decoded_suit *c, struct unfetched_document *p)
{
    for (bool is_owed = false; !is_owed;) {
        TRY(unfetched_document_next_in_suit(c->desk->db, c->suit->id, p->id, p));
        if (!missing_document_is_acceptance_notice(p))
            TRY(court_document_is_still_missing(c, p, &is_owed));
    }
    return GZ_OK;
}
