/* Encodes the selected evidence (select_suit_evidence.h) as a suit's evidence list. */
#include "app/litigation/draft/evidence_cosigning_dates.h"
#include "app/litigation/draft/select_suit_evidence.h"
#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/verify_evidence.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Adds to an item of the evidence list its event date, its cosigning date, and the printed text
 * about the delay between the two. */
static enum gz_err add_cosigning_delay_to_evidence_item(const struct bank       *bank,
                                                        const struct loan_facts *f, struct bytes id,
                                                        json_t *item)
{
    const struct voucher_record *r = loan_record_by_evidence_number(f, id);
    struct fixing                dates = {0};
    char                         delay_text[DELAY_LABEL_SIZE];
    if (r != NULL) TRY(evidence_event_and_cosigning_dates(bank, f, r, &dates));
    if (dates.happened.year != 0)
        json_object_set_new(item, "happened_on", json_of_date(dates.happened));
    /* The list presents bound scans as the paper that they show. */
    const struct date fixed = dates.is_bound ? dates.scans_fixed : dates.fixed;
    if (fixed.year != 0) json_object_set_new(item, "fixed_on", json_of_date(fixed));
    if (dates.is_made && !dates.is_bound) json_object_set_new(item, "is_made", json_true());
    const char *tone = dates.is_self_signed ? "own" : recording_delay_status_colour(&dates);
    json_object_set_new(item, "timing_tone", json_string(tone));
    return json_put(item, "timing", json_string(recording_delay_short_label(&dates, delay_text)));
}

static json_t *evidence_item_json(const struct suit_evidence_item *l, struct evidence_file file,
                                  const struct verified_evidence *v)
{
    json_t *item = json_pack("{s:s, s:s%, s:s%, s:I, s:o, s:s}", "kind", l->kind, "id",
                             file.record_id.p, file.record_id.n, "source",
                             l->source_system.n == 0 ? "" : (const char *)l->source_system.p,
                             l->source_system.n, "pages", (json_int_t)v->pages, "on",
                             json_of_date(v->recorded_on), "check", v->result_text);
    json_object_set_new(item, "file", json_integer(file.file_number));
    if (l->annex_kind != NULL) json_object_set_new(item, "annex", json_string(l->annex_kind));
    json_member_set(item, "about", l->subject);
    json_member_set(item, "called", l->title);
    json_member_set(item, "proves", l->purpose);
    if (l->is_smaller_copy) json_object_set_new(item, "is_copy", json_true());
    return item;
}

enum gz_err evidence_list_forecast_json(const struct litigation_context *litigation,
                                        const struct loan_facts         *f,
                                        const struct suit_evidence_list *l, struct date today,
                                        json_t **out)
{
    DEFER(json_unref) json_t      *list = json_array();
    const struct verified_evidence intact = {EVIDENCE_INTACT, 1, today};
    for (const struct suit_evidence_item *item = l->list; item < l->list + l->n; item++) {
        struct evidence_file file = {item->id, item->file_number};
        bool                 has_file = true;
        if (item->exhibit != NULL) file.record_id = BYTES_LIT(PLACEHOLDER_EVIDENCE_ID);
        else
            TRY(evidence_record_has_file(litigation->db,
                                         loan_record_by_evidence_number(f, item->id),
                                         item->file_number, &has_file));
        if (has_file) TRY(json_append(list, evidence_item_json(item, file, &intact)));
    }
    return json_assign_or_fail_if_null(out, json_incref(list));
}

static enum gz_err verify_evidence_item_and_add_to_json(const struct bank *bank, struct db *db,
                                                        const struct loan_facts         *f,
                                                        const struct suit_evidence_item *l,
                                                        json_t                          *list)
{
    const struct bytes         id = l->exhibit != NULL ? bytes_str(l->exhibit->id) : l->id;
    const struct evidence_file file = {id, l->exhibit != NULL ? 1 : l->file_number};
    struct verified_evidence   v;
    const enum gz_err          e = evidence_verify(bank, db, file, &v);
    if (e == GZ_MISSING) return GZ_OK; /* a court cannot use an item without an original */
    TRY(e);
    json_t *item = evidence_item_json(l, file, &v);
    TRY(json_append(list, item));
    return add_cosigning_delay_to_evidence_item(bank, f, id, item);
}

enum gz_err evidence_list_verify_and_build_json(const struct bank *bank, struct db *db,
                                                const char                      *matter,
                                                const struct suit_evidence_list *l, json_t **out)
{
    DEFER(json_unref) json_t                *list = json_array();
    DEFER(loan_facts_fini) struct loan_facts f = {
        0}; /* The loan's records are read again, to include the new exhibits. */
    const char *why;
    if (list == NULL) return GZ_MEMORY;
    TRY(loan_facts_read(bank, db, false, bytes_str(matter), &f, &why));
    for (size_t i = 0; i < l->n; i++)
        TRY(verify_evidence_item_and_add_to_json(bank, db, &f, &l->list[i], list));
    *out = json_incref(list);
    return GZ_OK;
}
