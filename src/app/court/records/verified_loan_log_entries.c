#include "app/court/records/verified_loan_log_entries.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/court/evidence/evidence_uploads.h"
#include "app/court/filing_content.h"
#include "app/loan/court_visible_fields.h"
#include "app/verify/known_kinds.h"
#include "app/verify/report_fixing.h"
#include "base/beijing.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "store/court/loan_evidence_batches_held_by_court.h"
#include "witness/log_correction_lookup.h"
#include "witness/log_cosigning_time.h"
#include "litigation/import_source.h"
#include "litigation/loan/imported_fields.h"

enum { BINDING_SIZE = sizeof "records/" + ENTRY_ID_SIZE, DAY_S = 24 * 3600 };

static const char *const source_flags[] = {[FROM_RECORDS_ZIP] = "is_delivered",
                                           [FROM_EVIDENCE] = "is_evidence"};

void verified_entries_fini(struct verified_loan_log_entries *h)
{
    court_filer_fini(&h->filer);
    json_decref(h->by_fingerprint);
    json_decref(h->seen_certificates);
    json_decref(h->unsaved_entries);
    json_decref(h->unsaved_seen);
    free(h->all);
    free(h->links);
    *h = (struct verified_loan_log_entries){0};
}

/* --- converting a verified log entry to the JSON that the court stores ------------------------ */

static bool should_store_entry_field(struct bytes kind, struct bytes name)
{
    if (bytes_eq(kind, BYTES_LIT(LOAN_TALLY_KIND))) return bytes_eq(name, BYTES_LIT("matters"));
    /* No bank has to disclose who paid, but a certificate may. */
    if (bytes_eq(kind, BYTES_LIT("loan.repayment")) && bytes_eq(name, BYTES_LIT("party.name")))
        return true;
    return loan_record_kind_from_name(kind) != LOAN_KINDS && court_may_see_record_field(kind, name);
}

/* Returns the certificate's disclosed fields that the court stores, and sets *is_fully_disclosed if
 * every field of the entry was disclosed. A value that is not a JSON string counts as not
 * disclosed. */
static json_t *disclosed_fields_to_store(const struct verify_report *r, bool *is_fully_disclosed)
{
    json_t *fields = json_object();
    *is_fully_disclosed = r->disclosures_n == r->entry.digests_n;
    for (const struct disclosure *d = r->disclosures; d < r->disclosures + r->disclosures_n; d++) {
        if (!should_store_entry_field(r->entry.kind, d->name)) continue;
        DEFER(json_unref) json_t *value =
            json_loadb((const char *)d->value.p, d->value.n, JSON_DECODE_ANY, NULL);
        *is_fully_disclosed &=
            json_is_string(value) &&
            json_object_setn(fields, (const char *)d->name.p, d->name.n, value) == 0;
    }
    return fields;
}

static struct date earlier_of_date_and_timestamp(struct date day, uint64_t unix_s)
{
    if (unix_s == 0 || unix_s > (uint64_t)beijing_midnight(day).s) return day;
    return date_in_beijing((struct time){(int64_t)unix_s, 0});
}

/* Returns the earliest day by which the certificate's log entry provably existed: the date of the
 * first signed log checkpoint that includes it. With a later checkpoint, an old entry would seem to
 * cover a period that it says nothing about. For a certificate in the bank's ZIP the log server may
 * be queried, because the court's copy of the log lacks the checkpoints from times when it was
 * stopped. */
static struct date find_earliest_proven_date(struct verified_loan_log_entries  *h,
                                             const struct verified_certificate *c,
                                             enum verified_entry_source         source)
{
    struct log_service    *log = h->desk->court->records->log;
    struct kept_checkpoint kept = {0};
    struct date            day = report_fixing(&c->report).fixed;
    if (c->result == GATE_KEY_REVOKED || day.year == 0) return (struct date){0};
    /* The court's copy may still end with the bank's own checkpoints, whose times prove nothing. */
    if (log_entry_is_self_signed(log, c->report.index)) return day;
    (void)!log_service_checkpoint_covering(log, c->report.index, NULL, &kept);
    if (kept.size < c->report.checkpoint.size)
        day = earlier_of_date_and_timestamp(day, kept.quorum_time);
    const bool is_late = beijing_midnight(day).s - c->report.entry.recorded_at.s > DAY_S;
    if (!is_late || source != FROM_RECORDS_ZIP || h->is_log_unresponsive) return day;
    const struct first_cosigning_time_of_log_entry first =
        log_find_cosigning_time(log, c->report.index);
    h->is_log_unresponsive = !first.is_known_earliest;
    return earlier_of_date_and_timestamp(day, first.time);
}

static json_t *certificate_to_stored_entry_json(struct verified_loan_log_entries  *h,
                                                const struct verified_certificate *c,
                                                enum verified_entry_source         source)
{
    const struct entry *e = &c->report.entry;
    bool                is_open = false;
    json_t             *fields = disclosed_fields_to_store(&c->report, &is_open);
    return JSON_OBJECT_OF(
        PUT("fingerprint", c->report.fingerprint), PUT("index", c->report.index), PUT("id", e->id),
        PUT("kind", e->kind), PUT("matter", e->matter), PUT("seq", e->seq),
        PUT_IF(e->has_prev, "prev", e->prev),
        PUT_IF(e->supersedes.n > 0, "corrects", e->supersedes),
        PUT_IF_ANY("fixed", json_of_date_unless_unset(find_earliest_proven_date(h, c, source))),
        PUT("fields", fields), PUT_IF(is_open, "is_open", json_true()),
        PUT(source_flags[source], json_true()));
}

static enum gz_err decode_verified_entry(json_t *stored, struct bytes organisation,
                                         struct verified_entry *out)
{
    const struct bytes prev = json_member_bytes(stored, "prev");
    *out = (struct verified_entry){.stored = stored,
                                   .entry = {.id = json_member_bytes(stored, "id"),
                                             .org = organisation,
                                             .kind = json_member_bytes(stored, "kind"),
                                             .matter = json_member_bytes(stored, "matter"),
                                             .supersedes = json_member_bytes(stored, "corrects"),
                                             .seq = (uint64_t)json_member_int(stored, "seq"),
                                             .has_prev = prev.n > 0},
                                   .index = (uint64_t)json_member_int(stored, "index"),
                                   .proven_on = json_member_date(stored, "fixed"),
                                   .fields = json_object_get(stored, "fields"),
                                   .is_fully_disclosed = json_member_bool(stored, "is_open"),
                                   .is_delivered = json_member_bool(stored, "is_delivered"),
                                   .is_evidence = json_member_bool(stored, "is_evidence")};
    if (prev.n > 0 && text_from_hex(prev, out->entry.prev.b, HASH_SIZE) != GZ_OK) return GZ_CORRUPT;
    const struct bytes fingerprint = json_member_bytes(stored, "fingerprint");
    return text_from_hex(fingerprint, out->fingerprint.b, HASH_SIZE) == GZ_OK ? GZ_OK : GZ_CORRUPT;
}

struct bytes verified_entry_field(const struct verified_entry *e, const char *name)
{
    return json_member_bytes(e->fields, name);
}

/* Merges an entry into the verified ones. Two certificates of one entry may disclose different
 * fields, so all their fields are kept, with the earlier of their proven dates. */
static enum gz_err merge_verified_entry(struct verified_loan_log_entries *h, json_t *entry,
                                        bool *is_new)
{
    const char *key = json_member_str(entry, "fingerprint");
    json_t     *entries = json_object_get(h->by_fingerprint, key);
    *is_new = entries == NULL;
    if (entries == NULL) return json_put(h->by_fingerprint, key, json_incref(entry));
    json_t      *fields = json_object_get(entries, "fields");
    const size_t before = json_object_size(entries) + json_object_size(fields);
    if (json_object_update_missing(entries, entry) != 0 ||
        json_object_update_missing(fields, json_object_get(entry, "fields")) != 0)
        return GZ_MEMORY;
    const char *day = json_member_str(entry, "fixed");
    const bool  is_earlier = day[0] != 0 && strcmp(day, json_member_str(entries, "fixed")) < 0;
    *is_new = is_earlier || json_object_size(entries) + json_object_size(fields) > before;
    return is_earlier ? json_put(entries, "fixed", json_string(day)) : GZ_OK;
}

/* --- loading the verified log entries that were stored earlier -------------------------------- */

static struct bytes format_records_encryption_context(const struct verified_loan_log_entries *h,
                                                      char out[BINDING_SIZE])
{
    (void)snprintf(out, BINDING_SIZE, "records/%s", h->suit->receipt_id);
    return bytes_str(out);
}

static enum gz_err decrypt_and_merge_stored_log_entries(void                             *ctx,
                                                        const struct loan_evidence_batch *p)
{
    struct verified_loan_log_entries *h = ctx;
    DEFER(wiped_buf_fini) struct buf  text = {0};
    char                              binding[BINDING_SIZE];
    bool                              is_new;
    TRY(vault_unseal(&h->filer.encryption_key, format_records_encryption_context(h, binding),
                     p->encrypted_entries, &text));
    DEFER(json_unref) json_t *part = json_parse(buf_bytes(&text));
    if (part == NULL) return GZ_CORRUPT;
    JSON_EACH(entry, json_object_get(part, "entries")) TRY(merge_verified_entry(h, entry, &is_new));
    JSON_EACH(sm3, json_object_get(part, "seen"))
        TRY(json_put(h->seen_certificates, json_string_value(sm3), json_true()));
    return GZ_OK;
}

enum gz_err verified_entries_load_for_suit(struct verified_loan_log_entries *h,
                                           const struct court_staff_context *d,
                                           const struct filing_row          *suit)
{
    *h = (struct verified_loan_log_entries){.desk = d,
                                            .suit = suit,
                                            .by_fingerprint = json_object(),
                                            .seen_certificates = json_object(),
                                            .unsaved_entries = json_pack("[[], []]"),
                                            .unsaved_seen = json_array()};
    if (h->by_fingerprint == NULL || h->seen_certificates == NULL || h->unsaved_entries == NULL ||
        h->unsaved_seen == NULL)
        return GZ_MEMORY;
    TRY(court_filer_load_by_id(d->court, d->db, suit->filer_id, &h->filer));
    return loan_evidence_batch_each(d->db, suit->id, decrypt_and_merge_stored_log_entries, h);
}

enum gz_err verified_entries_encrypt_unsaved(const struct verified_loan_log_entries *h,
                                             enum verified_entry_source source, struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    char                             binding[BINDING_SIZE];
    const json_t                    *entries = json_array_get(h->unsaved_entries, source);
    const bool has_seen = source == FROM_EVIDENCE && json_array_size(h->unsaved_seen) > 0;
    if (json_array_size(entries) == 0 && !has_seen) return GZ_OK;
    DEFER(json_unref) json_t *part = JSON_OBJECT_OF(
        PUT("entries", entries), PUT_IF(has_seen, "seen", json_incref(h->unsaved_seen)));
    if (part == NULL) return GZ_MEMORY;
    TRY(json_add_text(part, &text));
    return vault_seal(&h->filer.encryption_key, format_records_encryption_context(h, binding),
                      buf_bytes(&text), out);
}

/* --- adding the log entries that verified certificates prove ---------------------------------- */

bool certificate_is_valid_and_on_audit_log(const struct verified_certificate *c)
{
    return evidence_result_proves_unaltered(c->result) || c->result == GATE_KEY_REVOKED;
}

/* A new entry is queued for storage as a deep copy, because a later certificate for the same entry
 * would modify the original. */
enum gz_err verified_entries_add(struct verified_loan_log_entries  *h,
                                 const struct verified_certificate *c,
                                 enum verified_entry_source         source)
{
    DEFER(json_unref) json_t *entry = certificate_to_stored_entry_json(h, c, source);
    bool                      is_new = false;
    if (entry == NULL) return GZ_MEMORY;
    TRY(merge_verified_entry(h, entry, &is_new));
    return is_new ? json_append(json_array_get(h->unsaved_entries, source), json_deep_copy(entry))
                  : GZ_OK;
}

struct evidence_certificate_verify_context {
    struct verified_loan_log_entries *entries;
    struct evidence_verifier          verifier;
    bool                              is_verifier_ready, is_pending;
};
static void evidence_certificate_context_fini(struct evidence_certificate_verify_context *x)
{
    evidence_verifier_fini(&x->verifier);
}

static enum gz_err verify_filed_certificate(struct evidence_certificate_verify_context *x,
                                            const char *sm3, struct verified_certificate *out)
{
    const struct court_staff_context *d = x->entries->desk;
    struct upload                     file;
    if (!x->is_verifier_ready) {
        evidence_verifier_fini(&x->verifier);
        TRY(evidence_verifier_init(d->court, &x->verifier));
        x->verifier.wait_left_ms = 0;
        x->is_verifier_ready = true;
    }
    TRY(evidence_uploads_find(d->db, x->entries->suit->id, sm3, &file));
    return evidence_verifier_check_file(&x->verifier, &x->entries->filer, NULL, &file, out);
}

/* Verifies the filed certificate with this SM3, and adds its entry. A case must open even if one of
 * its files is lost, so an unreadable certificate counts as pending. */
static enum gz_err verify_certificate_and_add_its_log_entry(
    struct evidence_certificate_verify_context *x, const char *sm3)
{
    DEFER(verified_certificate_fini) struct verified_certificate c = {0};
    struct verified_loan_log_entries                            *h = x->entries;
    if (sm3 == NULL || sm3[0] == 0 || json_object_get(h->seen_certificates, sm3) != NULL)
        return GZ_OK;
    const enum gz_err e = verify_filed_certificate(x, sm3, &c);
    if (e == GZ_MEMORY) return e;
    if (e != GZ_OK || c.result == GATE_PENDING) {
        x->is_pending = true;
        return GZ_OK;
    }
    if (certificate_is_valid_and_on_audit_log(&c) &&
        bytes_eq(c.report.entry.org, bytes_str(h->filer.name)))
        TRY(verified_entries_add(h, &c, FROM_EVIDENCE));
    TRY(json_put(h->seen_certificates, sm3, json_true()));
    return json_append(h->unsaved_seen, json_string(sm3));
}

static enum gz_err add_log_entries_of_item(void *ctx, const struct filed_evidence_item *item)
{
    TRY(verify_certificate_and_add_its_log_entry(ctx, item->certificate));
    JSON_EACH(sm3, item->records)
        TRY(verify_certificate_and_add_its_log_entry(ctx, json_string_value(sm3)));
    return GZ_OK;
}

enum gz_err verified_entries_add_from_evidence(struct verified_loan_log_entries *h,
                                               const struct filing_content      *filing,
                                               bool                             *is_pending)
{
    DEFER(evidence_certificate_context_fini) struct evidence_certificate_verify_context x = {
        .entries = h};
    TRY(evidence_uploads_visit_items(h->desk->db, h->suit->id, filing, add_log_entries_of_item,
                                     &x));
    *is_pending = x.is_pending;
    return GZ_OK;
}

/* --- ordering entries and linking corrections ------------------------------------------------- */

static int compare_entries_by_log_index(const void *a, const void *b)
{
    const struct verified_entry *x = a, *y = b;
    return (x->index > y->index) - (x->index < y->index);
}

static bool has_correction_not_submitted_to_court(const struct verified_loan_log_entries *h,
                                                  const struct verified_entry            *e)
{
    struct verified_entry by = {.index = e->index};
    while (log_find_next_correction_of_entry(h->desk->court->records->log, e->index, &by.index))
        if (bsearch(&by, h->all, h->n, sizeof by, compare_entries_by_log_index) == NULL)
            return true;
    return false;
}

/* If the corrected record affects the claimed amount, marks its correction as doing so too. Also
 * notes whether the bank must disclose the corrected value to the court. If the value of another
 * correction is corrected, the court may see the new value only if it may see the old one. */
static void mark_correction_as_affecting_claim(const struct verified_loan_log_entries *h,
                                               size_t correction_index, size_t corrected_index)
{
    const struct bytes                 kind = h->all[corrected_index].entry.kind;
    const struct loan_record_at_court *old = &h->links[corrected_index];
    const struct bytes                 field =
        field_name(kind, verified_entry_field(&h->all[correction_index], "field"));
    if (old->role != COURT_RECORD_AFFECTS_CLAIM) return;
    h->links[correction_index].role = COURT_RECORD_AFFECTS_CLAIM;
    h->links[correction_index].must_disclose_new_value =
        old->kind == LOAN_KIND_CORRECTION && bytes_eq(field, BYTES_LIT("value"))
            ? old->must_disclose_new_value
            : court_may_see_record_field(kind, field);
}

static struct loan_record_at_court convert_log_entry_for_completeness_check(
    const struct verified_loan_log_entries *h, size_t index)
{
    const struct verified_entry *e = &h->all[index];
    const struct bytes           origin = h->desk->court->records->origin;
    const char                  *name;
    json_t                      *value;

    struct loan_record_at_court l = {.item = set_item_of(&e->entry, e->fingerprint, origin, index),
                                     .group_handle = e->entry.matter,
                                     .kind = loan_record_kind_from_name(e->entry.kind),
                                     .proven_on = e->proven_on,
                                     .is_delivered = e->is_delivered,
                                     .is_evidence = e->is_evidence,
                                     .has_undelivered_correction =
                                         has_correction_not_submitted_to_court(h, e),
                                     .listed_groups = verified_entry_field(e, "matters")};
    if (record_kind_affects_claim(e->entry.kind)) l.role = COURT_RECORD_AFFECTS_CLAIM;
    if (bytes_eq(e->entry.kind, BYTES_LIT(LOAN_TALLY_KIND))) l.role = COURT_RECORD_TALLY;
    l.hides_listed_groups = l.listed_groups.p == NULL && !e->is_fully_disclosed;
    json_object_foreach(e->fields, name, value)
        if (json_string_length(value) > 0)
            l.disclosed_field_mask |= LOAN_FIELD_BIT(loan_field_from_name(l.kind, bytes_str(name)));
    if (bytes_eq(verified_entry_field(e, "source_system"), BYTES_LIT(IMPORT_SOURCE_SYSTEM)))
        l.disclosed_field_mask |= imported_fields_excused(l.kind, l.disclosed_field_mask);
    return l;
}

enum gz_err verified_entries_sort_and_link_corrections(struct verified_loan_log_entries *h)
{
    DEFER(json_unref) json_t *by_id = json_object();
    const size_t              n = json_object_size(h->by_fingerprint);
    const char               *key;
    json_t                   *stored;
    free(h->all);
    free(h->links);
    h->n = 0;
    h->all = calloc(n + 1, sizeof *h->all);
    h->links = calloc(n + 1, sizeof *h->links);
    if (by_id == NULL || h->all == NULL || h->links == NULL) return GZ_MEMORY;
    json_object_foreach(h->by_fingerprint, key, stored)
        TRY(decode_verified_entry(stored, bytes_str(h->filer.name), &h->all[h->n++]));
    qsort(h->all, n, sizeof *h->all, compare_entries_by_log_index);
    for (size_t i = 0; i < n; i++) {
        const struct entry *e = &h->all[i].entry;
        const json_t       *corrected =
            json_object_getn(by_id, (const char *)e->supersedes.p, e->supersedes.n);
        h->links[i] = convert_log_entry_for_completeness_check(h, i);
        if (h->links[i].kind == LOAN_KIND_CORRECTION && corrected != NULL)
            mark_correction_as_affecting_claim(h, i, (size_t)json_integer_value(corrected));
        TRY(json_put(by_id, (const char *)e->id.p, json_integer((json_int_t)i)));
    }
    return GZ_OK;
}
