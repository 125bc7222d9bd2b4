#include "app/litigation/motion/kinds/unsubmitted_evidence.h"

#include "app/litigation/correction/suit_correction_forms.h"
#include "app/litigation/draft/scan_binding.h"
#include "app/litigation/draft/select_suit_evidence.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/motion/kinds/motion_document_json.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/loan/books_claim.h"
#include "app/loan/verify_evidence.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/exhibit_source_citation.h"
#include "store/db/db_bulk.h"
#include "store/evidence/record.h"

enum { PUBLISH_WAIT_MS = 30000 };

/* --- finding evidence that the court does not have yet ---------------------------------------- */

static bool record_set_contains(const json_t *record_set, struct bytes id)
{
    return json_object_getn(record_set, (const char *)id.p, id.n) != NULL;
}

/* Builds a new JSON object whose keys are the IDs of the evidence records that need not be
 * submitted:
 * - records that the court already has;
 * - records printed in an exhibit that the court has, except in an interest calculation;
 * - records about loan notes that the suit does not claim. */
static enum gz_err find_records_needing_no_submission(const struct court_case_file *file,
                                                      const struct loan_facts *f, json_t **out)
{
    *out = json_copy(file->filed_evidence);
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++) {
        DEFER(cited_records_fini) struct cited_records cited = {0};
        const struct bytes                             note = loan_field_value(f, r, "note_no");
        if (note.n > 0 && !court_case_file_claims_loan_note(file, note))
            json_object_setn_new(*out, (const char *)r->id.p, r->id.n, json_true());
        if (!record_set_contains(file->filed_evidence, r->id) ||
            books_claim_is_calculation_title(loan_field_value(f, r, "title")))
            continue;
        TRY(cited_records_find(f, r, &cited));
        for (size_t i = 0; i < cited.n; i++)
            json_object_setn_new(*out, (const char *)cited.rows[i]->id.p, cited.rows[i]->id.n,
                                 json_true());
    }
    return GZ_OK;
}

static bool is_unsubmitted_evidence(const struct loan_facts *f, const json_t *submitted,
                                    const struct suit_evidence_item *item)
{
    char                       key[EVIDENCE_KEY_SIZE];
    const struct evidence_file file = {item->id, item->file_number};
    if (item->exhibit == NULL)
        return !record_set_contains(submitted, bytes_str(evidence_file_unique_id(file, key)));
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (!record_set_contains(submitted, r->id) &&
            exhibit_citation_includes_record(item->exhibit->cited_records,
                                             (struct cited_record){r->id, r->seq}))
            return true;
    return false;
}

static enum gz_err select_unsubmitted_evidence(
    const struct motion_builder *d, const struct litigation_context *l,
    const struct recalculated_suit *r, enum whether_to_include_interest_calculation calculation,
    struct suit_evidence_list **out)
{
    DEFER(json_unref) json_t *shown = NULL;
    size_t                    n = 0;
    TRY(find_records_needing_no_submission(&d->file, &r->facts, &shown));
    TRY(evidence_select_for_suit(l, &r->facts, &r->claim, r->suit, out));
    for (const struct suit_evidence_item *link = (*out)->list; link < (*out)->list + (*out)->n;
         link++)
        if (strcmp(link->kind, "calculation") == 0
                ? calculation == WITH_CALCULATION
                : is_unsubmitted_evidence(&r->facts, shown, link))
            (*out)->list[n++] = *link;
    (*out)->n = n;
    return GZ_OK;
}

static json_t *evidence_item_summary_json(const struct suit_evidence_item *item)
{
    DEFER(json_unref) json_t *summary = json_object();
    json_member_set(summary, "about", item->subject);
    json_member_set(summary, "name", item->title);
    json_member_set(summary, "rests_on",
                    item->exhibit != NULL ? item->exhibit->cited_records : item->id);
    if (item->title.n == 0)
        json_object_set_new(summary, "name",
                            evidence_display_name(item->kind, json_member_str(summary, "about")));
    return json_incref(summary);
}

struct coming_records {
    struct db                   *db;
    const struct voucher_record *all;
};

static enum gz_err ignore_file(void *, const struct record_file *)
{
    return GZ_OK;
}

/* For a page that keeps its reads. Repayments and their plan are printed without their files. */
static enum gz_err foresee_record_files(void *ctx, size_t i)
{
    const struct coming_records     *c = ctx;
    DEFER(record_fini) struct record whole = {0};
    if (bytes_starts(c->all[i].kind, BYTES_LIT("loan.repayment"))) return GZ_OK;
    TRY(record_get(c->db, c->all[i].id, &whole));
    (void)!record_get_file(c->db, whole.id, 1, &(struct record_file){0});
    return record_list_files(c->db, whole.id, ignore_file, NULL);
}

enum gz_err unsubmitted_evidence_find(struct motion_builder *d, const struct recalculated_suit *r,
                                      json_t **out)
{
    DEFER(suit_evidence_list_free) struct suit_evidence_list *links = NULL;
    struct litigation_context                                 undrawn = *d->context->l;
    undrawn.fonts = NULL;
    TRY(db_read_many(undrawn.db, r->facts.rows.records_n, foresee_record_files, NULL,
                     &(struct coming_records){undrawn.db, r->facts.rows.records}));
    TRY(select_unsubmitted_evidence(d, &undrawn, r, WITHOUT_CALCULATION, &links));
    *out = json_array();
    for (size_t i = 0; i < links->n; i++)
        json_array_append_new(*out, evidence_item_summary_json(&links->list[i]));
    return GZ_OK;
}

/* --- storing generated exhibits as evidence records ------------------------------------------- */

static enum gz_err fit_evidence_to_size_limit(struct motion_builder *d, const struct loan_facts *f,
                                              struct suit_evidence_list *evidence)
{
    const struct litigation_context                       *l = d->context->l;
    DEFER(court_sync_state_fini) struct court_sync_state   feed = {0};
    DEFER(screening_results_fini) struct screening_results found = {0};
    if (!l->has_court) return scan_binding_apply(l, f, UINT64_MAX, evidence);
    TRY(court_sync_state_get(l->db, &feed));
    const uint64_t max =
        court_file_size_limit(&feed, "name", json_member_bytes(d->file.parties, "court"));
    TRY(scan_binding_apply(l, f, max, evidence));
    TRY(evidence_shrink_oversized_files(l, f, max, evidence, &found));
    POOL_EACH(one, found) motion_add_reviewer_warning(d, json_string(one->message));
    return GZ_OK;
}

static bool is_exhibit_in_evidence_list(const struct suit_evidence_list *evidence,
                                        const struct generated_exhibit  *exhibit)
{
    for (size_t i = 0; i < evidence->n; i++)
        if (evidence->list[i].exhibit == exhibit) return true;
    return false;
}

/* Records as evidence those generated exhibits that go to the court, and waits until the courts
 * have cosigned them. */
static enum gz_err record_exhibits_and_await_cosigning(struct motion_builder     *d,
                                                       const struct loan_facts   *f,
                                                       struct suit_evidence_list *evidence)
{
    const struct litigation_context *l = d->context->l;
    /* These are shallow copies of the exhibits, and own no memory. */
    struct generated_exhibit         chosen[EVIDENCE_EXHIBITS_MAX];
    size_t                           n = 0;
    for (size_t i = 0; i < evidence->exhibits_n; i++)
        if (is_exhibit_in_evidence_list(evidence, &evidence->exhibits[i]))
            chosen[n++] = evidence->exhibits[i];
    if (n == 0) return GZ_OK;
    TRY(exhibits_record_as_evidence(l->bank, l->db, f, d->context->suit->reference, chosen, n,
                                    d->why));
    l->on_new_records(l->ctx);
    for (size_t i = 0, k = 0; i < evidence->exhibits_n; i++)
        if (is_exhibit_in_evidence_list(evidence, &evidence->exhibits[i]))
            memcpy(evidence->exhibits[i].id, chosen[k++].id, sizeof chosen->id);
    const enum gz_err e = exhibits_wait_for_cosigning(l, chosen, n, PUBLISH_WAIT_MS);
    return e == GZ_BUSY ? refuse(d->why, e, exhibits_cosigning_delay_reason(l)) : e;
}

/* --- building the printed list of evidence ---------------------------------------------------- */

enum { LIST_NUMBER, LIST_NAME, LIST_SOURCE, LIST_PROVES };

/* Gives an item of evidence the next free number and writes that number into the item's `row` of
 * the printed list. Also appends the item to the evidence array of the filing data. */
static enum gz_err add_numbered_evidence_item(struct motion_builder *d, const json_t *item,
                                              json_t *row, json_t *filing_items)
{
    const struct litigation_context *l = d->context->l;
    DEFER(wiped_buf_fini) struct buf original = {0};
    char                             sm3[2 * HASH_SIZE + 1];
    const json_int_t                 number = court_case_file_next_item_number(d->file.evidence) +
                                              (json_int_t)json_array_size(filing_items);
    if (!json_member_is(item, "check", "一致"))
        return refuse_all(d->why, GZ_CONFLICT, json_string_value(json_array_get(row, LIST_NAME)),
                          "核验不一致：请停用该文件，从原系统重新获取");
    const struct evidence_file file = suit_evidence_item_file(item);
    TRY(evidence_read_file(l->bank, l->db, file.record_id, file.file_number, &original));
    const struct hash digest = hash_of(SUITE_GM, buf_bytes(&original));
    text_to_hex(BYTES_OF(digest.b), sm3);
    json_array_set_new(row, LIST_NUMBER, json_sprintf("%lld", (long long)number));
    json_t *added = json_pack(
        "{s:I, s:O, s:O, s:O, s:s, s:O}", "number", number, "name", json_array_get(row, LIST_NAME),
        "source", json_array_get(row, LIST_SOURCE), "proves", json_array_get(row, LIST_PROVES),
        "sm3", sm3, "id", json_object_get(item, "id"));
    if (file.file_number > 1) json_object_set_new(added, "file", json_integer(file.file_number));
    return json_append(filing_items, added);
}

/* Adds the evidence list. `items` must already be in the order of the printed list. */
static enum gz_err add_evidence_list_document(struct motion_builder *d, const json_t *suit,
                                              json_t *items, const json_t *remarks)
{
    DEFER(json_unref) json_t *listed = json_copy((json_t *)(uintptr_t)suit), *line = json_array();
    DEFER(json_unref) json_t *list = NULL, *head = NULL;
    TRY(suit_evidence_store_items(listed, items));
    const enum gz_err e = motion_document_from_suit(listed, PAPER_EVIDENCE, &list);
    if (e == GZ_MALFORMED)
        return refuse(d->why, GZ_CONFLICT,
                      "案件信息不全，无法生成证据清单：请先在“当事人和担保”中补填");
    TRY(e);
    TRY(motion_fill_template(d, "forms/motion-evidence", json_pack("{s:O*}", "reasons", remarks),
                             &head));
    json_object_set(list, "title", json_object_get(head, "title"));
    json_object_set(list, "head", json_object_get(head, "head"));
    for (size_t i = 0; i < json_array_size(items); i++)
        TRY(add_numbered_evidence_item(d, json_array_get(items, i),
                                       json_array_get(json_object_get(list, "rows"), i), line));
    motion_set_filing_field(d, "evidence", json_incref(line));
    return motion_add_document(d, "evidence_list", json_incref(list));
}

enum gz_err unsubmitted_evidence_add_to_motion(
    struct motion_builder *d, const struct recalculated_suit *r,
    enum whether_to_include_interest_calculation calculation, const json_t *remarks)
{
    const struct litigation_context                          *l = d->context->l;
    DEFER(suit_evidence_list_free) struct suit_evidence_list *links = NULL;
    DEFER(json_unref) json_t                                 *items = NULL;
    TRY(select_unsubmitted_evidence(d, l, r, calculation, &links));
    for (size_t i = 0; r->only_costs_remain && i < links->n; i++)
        if (strcmp(links->list[i].kind, "repayment") == 0 && links->list[i].exhibit != NULL)
            links->list[i].purpose = BYTES_LIT("借款本息已经还清");
    TRY(fit_evidence_to_size_limit(d, &r->facts, links));
    TRY(record_exhibits_and_await_cosigning(d, &r->facts, links));
    TRY(evidence_list_verify_and_build_json(l->bank, l->db, r->facts.matter, links, &items));
    return json_array_size(items) == 0 ? GZ_OK
                                       : add_evidence_list_document(d, r->suit, items, remarks);
}
