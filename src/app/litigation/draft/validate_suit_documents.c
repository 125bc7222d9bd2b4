#include "app/litigation/draft/validate_suit_documents.h"

#include <stdlib.h>

#include "app/litigation/deadline/screen_suit_for_expired_rights.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/suit/rebuild_suit_from_filing.h"
#include "host/json_ref.h"

static bool is_error_about_evidence(const struct suit_document_problem *d)
{
    return screening_finding_definition_of(d->rule)->group == GROUP_PROOF ||
           bytes_starts(d->location, BYTES_LIT("/evidence")) ||
           bytes_starts(d->location, BYTES_LIT("/annexes"));
}

/* Whether screening the loan's records has already reported the same problem (not yet due, or
 * bankruptcy). */
static bool was_problem_reported_by_loan_checks(const struct suit_document_problem *d,
                                                const struct screening_results     *f)
{
    return (d->rule == SCREENING_PAPER_NOT_DUE &&
            screening_results_find(f, SCREENING_LOAN_NOT_DUE)) ||
           (d->rule == SCREENING_PAPER_BANKRUPTCY &&
            screening_results_find(f, SCREENING_LOAN_BANKRUPTCY));
}

/* A suit is composed with the declaration that it needs. Warnings about that declaration wait until
 * an officer has decided to make it. */
static bool is_about_undecided_declaration(const struct suit_document_problem *d,
                                           const struct screening_results     *f)
{
    const struct screening_result *stop = screening_results_find(f, SCREENING_LOAN_NOT_DUE);
    return stop != NULL && stop->override_reason == NULL &&
           (d->rule == SCREENING_PAPER_DECLARES_DUE ||
            d->rule == SCREENING_PAPER_ACCELERATION_CLAUSE);
}

static enum gz_err validate_documents_of_suit_json(struct bytes text, bool skip_evidence_rules,
                                                   struct screening_results *f)
{
    DEFER(parsed_suit_free) struct parsed_suit *suit = NULL;
    const struct suit_document_problems        *defects;
    f->is_checked = true;
    TRY(suit_parse(text, &suit));
    TRY(suit_validation_errors(suit, &defects));
    for (const struct suit_document_problem *d = defects->first; d != NULL; d = d->next) {
        if ((skip_evidence_rules && is_error_about_evidence(d)) ||
            was_problem_reported_by_loan_checks(d, f) || is_about_undecided_declaration(d, f) ||
            rule_is_superseded_by_deadline_check(d->rule))
            continue;
        TRY(screening_results_add_with_reason(f, d->rule, d->message, NULL));
        struct screening_result *one = screening_results_last_added(f);
        if (d->location.n > 0) one->place = pool_copy_string(&f->pool, d->location);
        one->missing_field_label = pool_copy_string(&f->pool, d->missing_field_label);
        one->evidence_kind = pool_copy_string(&f->pool, d->exhibit_kind);
        one->evidence_about = pool_copy_string(&f->pool, d->party_label);
        one->evidence_id = pool_copy_string(&f->pool, d->evidence_number);
    }
    return pool_check_for_failed_allocation(&f->pool);
}

json_t *suit_copy_with_placeholder_evidence(const json_t *suit)
{
    json_t *copy = json_copy((json_t *)(uintptr_t)suit);
    json_t *item = json_pack("{s:s, s:s, s:i, s:s, s:O, s:s}", "kind", "calculation", "source",
                             "固证", "pages", 1, "id", PLACEHOLDER_EVIDENCE_ID, "on",
                             json_object_get(suit, "date"), "check", "一致");
    (void)json_object_del(copy, "annexes");
    if (copy != NULL && item != NULL &&
        json_object_set_new(copy, "evidence", json_pack("[o]", item)) == 0)
        return copy;
    json_decref(copy);
    return NULL;
}

enum gz_err suit_validate_documents(const json_t *suit, bool skip_evidence_rules,
                                    struct screening_results *f)
{
    if (suit_is_rebuilt_from_filing(suit))
        return screening_results_add(f, SCREENING_DRAFT_TAKEN_OVER, NULL);
    DEFER(json_unref) json_t *bare =
        skip_evidence_rules ? suit_copy_with_placeholder_evidence(suit) : NULL;
    char *text = json_dumps(skip_evidence_rules ? bare : suit, JSON_COMPACT);
    if (text == NULL) return GZ_MEMORY;

    const enum gz_err e = validate_documents_of_suit_json(bytes_str(text), skip_evidence_rules, f);
    free(text);
    return e;
}

enum gz_err stored_suit_validate_documents(struct loaded_suit *s, struct screening_results *f)
{
    json_t      *suit;
    struct bytes text;
    TRY(loaded_suit_get_json(s, &suit));
    if (suit_is_rebuilt_from_filing(suit))
        return screening_results_add(f, SCREENING_DRAFT_TAKEN_OVER, NULL);
    TRY(loaded_suit_get_json_text(s, &text));
    return validate_documents_of_suit_json(text, false, f);
}
