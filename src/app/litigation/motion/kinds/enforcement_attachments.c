#include "app/litigation/motion/kinds/enforcement_attachments.h"

#include <string.h>

#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/document_seal_status.h"
#include "app/litigation/filing/electronic_seal_client.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/motion/kinds/copy_attachment_as_pdf.h"
#include "app/litigation/motion/kinds/motion_applicant.h"
#include "app/litigation/settings/bank_licence.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

/* The largest size of an attached copy, if the court states no lower limit. */
enum { COPY_BYTES_MAX = 20 * 1024 * 1024 };

void enforcement_attachments_fini(struct enforcement_attachments *c)
{
    json_decref(c->documents);
    json_decref(c->missing_titles);
}

struct enforcement_attachment_search {
    const struct motion_builder    *d;
    /* The court's data on the suit; empty if the suit was filed on paper at the court's counter. */
    struct suit_as_filed            on_file;
    struct manual_entries           entries;
    uint64_t                        bytes_max;
    struct enforcement_attachments *out;
};
static void enforcement_attachment_search_fini(struct enforcement_attachment_search *x)
{
    suit_as_filed_fini(&x->on_file);
    manual_entries_fini(&x->entries);
}

/* Attaches the first usable file among `sources` to the application for enforcement. If none is
 * usable, adds `title` to the list of missing documents. The reviewer sees a placeholder text
 * instead of the file's content. Takes ownership of `sources`. */
static enum gz_err attach_first_usable_file_or_list_missing(struct enforcement_attachment_search *x,
                                                            const char *slot, const char *title,
                                                            json_t *sources)
{
    DEFER(json_unref) json_t *all = sources;
    JSON_EACH(source, all) {
        DEFER(wiped_buf_fini) struct buf pdf = {0};
        const enum gz_err                e = attachment_copy_as_pdf(x->d->context->l, source, &pdf);
        if (e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
        if (e != GZ_OK || pdf.n > x->bytes_max) continue;
        return json_append(
            x->out->documents,
            json_pack("{s:i, s:s, s:s, s:s, s:[], s:[[s, s]], s:s, s:O}", "kind", (int)PAPER_LETTER,
                      "title", "", "head", "", "foot", "", "columns", "rows", title,
                      "本附件是已有文件的副本，内容见 PDF。", "slot", slot, "copy", source));
    }
    return json_append(x->out->missing_titles, json_string(title));
}

/* --- attaching the documents that the court has issued ---------------------------------------- */

/* Returns a new JSON description of where to copy a docket entry's document from
 * (copy_attachment_as_pdf.h), or NULL if the entry has no document. */
static json_t *file_reference_of_court_paper(const struct enforcement_attachment_search *x,
                                             const char                                 *hash)
{
    if (hash[0] == 0) return NULL;
    return JSON_OBJECT_OF(PUT("suit", x->d->context->suit->reference), PUT("court_paper", hash));
}

static json_t *file_reference_of_scan(const char *record_id)
{
    return record_id[0] == 0 ? NULL : json_pack("{s:[{s:s}]}", "records", "id", record_id);
}

/* Finds the court's document for the suit's latest event of this kind. Returns a new array of the
 * files that may hold it: the one that the court sent, and any scan that staff have uploaded for
 * that day. */
static json_t *find_files_of_latest_docket_entry(const struct enforcement_attachment_search *x,
                                                 enum docket_entry_code                      code,
                                                 enum loan_event_kind                        kind)
{
    const struct loan_event   *step = motion_latest_suit_event(x->d, ON_KIND(kind));
    const struct docket_entry *reported_entry =
        docket_find_last_entry(&x->on_file.status.progress.docket, DOCKET_BIT_OF(code), 0);
    json_t *sources = json_array();
    if (reported_entry != NULL &&
        days_since_1970_or_zero(reported_entry->on) == loan_event_days_since_1970(step))
        json_array_append_new(sources, file_reference_of_court_paper(x, reported_entry->file_hash));
    POOL_EACH(e, x->entries)
        if (e->kind == kind && e->state == ENTERED_IN_FORCE &&
            days_since_1970_or_zero(e->on) == loan_event_days_since_1970(step) &&
            strcmp(e->suit, x->d->context->suit->reference) == 0)
            json_array_append_new(sources, file_reference_of_scan(e->scan_record));
    return sources;
}

/* Returns a new array of the files that contain the decision of the first-instance or appeal court,
 * newest first. Scans that staff uploaded with earlier entries are included, because a corrected
 * entry may have no scan. */
static json_t *find_files_of_court_decision(const struct enforcement_attachment_search *x,
                                            enum deciding_court_instance                instance)
{
    const struct judgment_debt_summary *debt = &x->d->debt;
    const struct docket                *docket = &x->on_file.status.progress.docket;
    const struct case_decision          holds = docket_find_standing_court_decision(docket);
    const bool    is_last = debt->is_decided_on_appeal == (instance == DECIDED_IN_SECOND_INSTANCE);
    const int32_t remanded = days_since_1970_or_zero(debt->suit->course.remanded_on);
    json_t       *sources = json_array();
    POOL_EACH(e, x->entries)
        if (e->kind == EVENT_APPEAL_DECIDED && e->state == ENTERED_IN_FORCE &&
            instance == DECIDED_IN_SECOND_INSTANCE && days_since_1970_or_zero(e->on) > remanded &&
            strcmp(e->suit, debt->suit->reference) == 0)
            json_array_append_new(sources, file_reference_of_scan(e->scan_record));
    POOL_EACH(e, x->entries)
        if (e->kind == EVENT_DECIDED && e->state == ENTERED_IN_FORCE && debt->suit->is_entered &&
            instance == DECIDED_IN_FIRST_INSTANCE && days_since_1970_or_zero(e->on) > remanded &&
            strcmp(e->suit, debt->suit->reference) == 0)
            json_array_append_new(sources, file_reference_of_scan(e->scan_record));
    POOL_EACH(e, debt->suit->entries)
        if (e->kind == ENTRY_IS_OPERATIVE_PART && e->has_scan && !e->is_revoked &&
            days_since_1970_or_zero(e->on) >= remanded &&
            (e->instance == DECIDED_IN_SECOND_INSTANCE) ==
                (instance == DECIDED_IN_SECOND_INSTANCE) &&
            (!is_last || e->part->document_kind == debt->decision_kind))
            json_array_insert_new(sources, 0, file_reference_of_scan(e->record));
    DOCKET_EACH(e, docket) {
        const bool is_of_last = holds.newest_entry != NULL && e->index >= holds.first_entry_index;
        const bool is_wanted =
            is_last
                ? is_of_last && (instance == DECIDED_IN_FIRST_INSTANCE ||
                                 e->code == DOCKET_APPEAL_DECISION || e->result == RESULT_MEDIATION)
                : e->code == DOCKET_DECISION && e->result != RESULT_MEDIATION &&
                      holds.newest_entry != NULL && e->trial == holds.newest_entry->trial;
        if (docket_entry_decides_claim(e) && is_wanted &&
            days_since_1970_or_zero(e->on) >= remanded)
            json_array_insert_new(sources, 0, file_reference_of_court_paper(x, e->file_hash));
    }
    return sources;
}

/* Adds the scans that came with other entries, such as 收到判决书. Such a scan may show only a
 * receipt of service, so its title must be that of a decision. */
static enum gz_err add_received_scans(const struct enforcement_attachment_search *x,
                                      enum deciding_court_instance instance, json_t *sources)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct motion_suit_context   *m = x->d->context;
    const struct decision_shelf shelf = {paper_reader_of_store(m->l->bank, m->l->db), m->history,
                                         m->suit->reference};
    const struct received_decisions papers = received_decision_list(&shelf, instance, &pool);
    const bool                      is_mediated =
        x->d->debt.decision_kind == DECIDED_BY_SETTLEMENT &&
        x->d->debt.is_decided_on_appeal == (instance == DECIDED_IN_SECOND_INSTANCE);
    POOL_EACH(stored, papers) {
        DEFER(decision_paper_fini) struct decision_paper paper = {0};
        if (stored->filing_id != 0) continue;
        const enum gz_err e = received_decision_read(&shelf, stored, SCANS_ARE_RECOGNISED, &paper);
        if (e != GZ_MISSING) TRY(e);
        if (paper.heading.title == (is_mediated ? TITLE_MEDIATION : TITLE_JUDGMENT))
            TRY(json_append(sources, file_reference_of_scan(stored->key)));
    }
    return pool_check_for_failed_allocation(&pool);
}

static enum gz_err attach_decision(struct enforcement_attachment_search *x, const char *title,
                                   enum deciding_court_instance instance)
{
    DEFER(json_unref) json_t *sources = find_files_of_court_decision(x, instance);
    if (json_array_size(sources) == 0) TRY(add_received_scans(x, instance, sources));
    return attach_first_usable_file_or_list_missing(x, "other", title, json_incref(sources));
}

/* A court often enters the day of effect without issuing a certificate. */
static enum gz_err attach_proof_of_effect(struct enforcement_attachment_search *x)
{
    DEFER(json_unref) json_t *extract = NULL;
    DEFER(json_unref) json_t *files =
        find_files_of_latest_docket_entry(x, DOCKET_EFFECTIVE, EVENT_EFFECTIVE);
    const struct docket_entry *e =
        docket_find_last_entry(&x->on_file.status.progress.docket, DOCKET_BIT(EFFECTIVE), 0);
    if (json_array_size(files) > 0 || e == NULL || e->is_from_bank ||
        days_since_1970_or_zero(e->on) !=
            days_since_1970_or_zero(x->d->debt.calculated.effective_on))
        return attach_first_usable_file_or_list_missing(x, "other", "生效证明材料",
                                                        json_incref(files));
    TRY(motion_fill_template(
        x->d, "forms/motion-effect",
        JSON_OBJECT_OF(PUT("effective_on", e->on), PUT("decided_on", e->recorded_on)), &extract));
    TRY(json_put(extract, "slot", json_string("other")));
    return json_append(x->out->documents, json_incref(extract));
}

static enum gz_err attach_court_documents(struct enforcement_attachment_search *x,
                                          const struct loan_event              *ground)
{
    const struct judgment_debt_summary *debt = &x->d->debt;
    const char                         *paper = debt->paper_name;
    DEFER(json_unref) json_t           *second = json_sprintf("二审%s", paper);
    if (second == NULL) return GZ_MEMORY;
    TRY(attach_decision(x, debt->is_decided_on_appeal ? "一审民事判决书" : paper,
                        DECIDED_IN_FIRST_INSTANCE));
    if (debt->is_decided_on_appeal)
        TRY(attach_decision(x, json_string_value(second), DECIDED_IN_SECOND_INSTANCE));
    POOL_EACH(one, debt->suit->course.corrections)
        TRY(attach_first_usable_file_or_list_missing(
            x, "other", "补正裁定书",
            json_pack("[o*, o*]", file_reference_of_court_paper(x, one->pdf_hash),
                      file_reference_of_scan(one->record))));
    if (ground->kind == EVENT_UNKNOWN) return attach_proof_of_effect(x);
    if (ground->kind == EVENT_ENFORCEMENT_AGREED)
        return attach_first_usable_file_or_list_missing(
            x, "other", "执行和解协议",
            json_pack("[o*]",
                      ground->record == NULL ? NULL : file_reference_of_scan(ground->record)));
    return attach_first_usable_file_or_list_missing(
        x, "other", "终结本次执行程序的裁定",
        find_files_of_latest_docket_entry(x, DOCKET_ENFORCEMENT_ENDED, EVENT_ENFORCEMENT_ENDED));
}

/* --- attaching the bank's and the debtors' documents ------------------------------------------ */

/* Attaches copies of the bank's own documents that were filed with the suit. The bank's powers of
 * attorney and its address for service are valid for enforcement too. If they are outdated, or the
 * suit has none, they are written anew. */
static enum gz_err attach_bank_powers_of_attorney_and_ids(struct enforcement_attachment_search *x)
{
    static const struct {
        const char *name_prefix, *slot;
    } wanted[] = {
        {"head", "identity"}, {"authority", "authority"}, {"service-address", "service_address"}};
    const struct motion_suit_context                          *m = x->d->context;
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    const enum gz_err e = suit_seal_checklist_read(m->l, m->suit, &seals);
    if (x->d->applicant.is_changed || (e == GZ_MALFORMED && x->d->applicant.plaintiff != NULL))
        return motion_applicant_write_letters(x->d, x->out->documents);
    if (e == GZ_MALFORMED)
        return attach_first_usable_file_or_list_missing(x, "identity",
                                                        "负责人身份证明书和授权委托书", NULL);
    TRY(e);
    for (size_t i = 0; i < COUNT_OF(wanted); i++)
        for (const struct document_seal_status *p = seals.documents; p < seals.documents + seals.n;
             p++) {
            if (!bytes_starts(bytes_str(p->name), bytes_str(wanted[i].name_prefix))) continue;
            const bool is_usable =
                !document_lacks_required_seal(p) || !official_seals_are_required(m->l);
            TRY(attach_first_usable_file_or_list_missing(
                x, wanted[i].slot, p->title,
                is_usable ? json_pack("[{s:s, s:s}]", "suit", m->suit->reference, "filed", p->name)
                          : NULL));
        }
    return GZ_OK;
}

static enum gz_err attach_debtor_identity_documents(struct enforcement_attachment_search *x)
{
    DEFER(json_unref) json_t *evidence = suit_evidence_list_items(x->d->file.sent);
    json_t                   *records = json_array();
    JSON_EACH(item, evidence) {
        const struct evidence_file file = suit_evidence_item_file(item);
        if (json_member_is(item, "kind", "identity"))
            json_array_append_new(
                records, JSON_OBJECT_OF(PUT("id", file.record_id), PUT("file", file.file_number)));
    }
    return attach_first_usable_file_or_list_missing(x, "identity", "被申请人身份材料",
                                                    json_pack("[{s:o}]", "records", records));
}

enum gz_err enforcement_attachments_find(const struct motion_builder    *d,
                                         const struct loan_event        *ground,
                                         struct enforcement_attachments *out)
{
    DEFER(court_sync_state_fini) struct court_sync_state                           feed = {0};
    DEFER(enforcement_attachment_search_fini) struct enforcement_attachment_search x = {.d = d,
                                                                                        .out = out};
    *out = (struct enforcement_attachments){json_array(), json_array()};
    const enum gz_err e = suit_as_filed_read(d->context->loaded, &x.on_file);
    if (e != GZ_MISSING) TRY(e);
    TRY(manual_entries_read(d->context->l->db, d->context->facts, &x.entries));
    TRY(court_sync_state_get(d->context->l->db, &feed));
    x.bytes_max = court_file_size_limit(&feed, "name", json_member_bytes(d->file.parties, "court"));
    if (x.bytes_max > COPY_BYTES_MAX) x.bytes_max = COPY_BYTES_MAX;
    TRY(attach_court_documents(&x, ground));
    TRY(attach_bank_powers_of_attorney_and_ids(&x));
    TRY(attach_debtor_identity_documents(&x));
    const json_int_t licence = enforcement_attachments_licence(d);
    const bool       is_own = licence > 0 && d->applicant.plaintiff != NULL;
    return attach_first_usable_file_or_list_missing(
        &x, "identity", "申请人营业执照复印件",
        is_own ? json_pack("[{s:I}]", "licence", licence) : NULL);
}

json_int_t enforcement_attachments_licence(const struct motion_builder *d)
{
    return (json_int_t)bank_licence_version(
        suit_settings_for_branch(d->context->l->settings, d->context->facts));
}
