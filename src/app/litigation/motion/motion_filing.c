#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/filing/court_filing_rules.h"
#include "app/litigation/filing/filing_encryption.h"
#include "app/litigation/filing/filings_known_only_to_court.h"
#include "app/litigation/motion/motion_state_transition.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "app/loan/verify_evidence.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/website_filing.h"

/* --- choosing whether to file by API, by robot or in person ----------------------------------- */

struct motion_filing_destination {
    enum motion_filing_channel route;
    int64_t                    main_filing_id; /* the ID of the filing that started the suit */
    /* The suit's data on the court's website, if a browser robot filed the suit there. */
    struct website_filing_row  website_filing;
};

static enum gz_err choose_robot_filing_if_supported(const struct motion_action_context *w,
                                                    struct motion_filing_destination   *out)
{
    DEFER(buf_fini) struct buf           why = {0};
    const struct motion_robot_callbacks *r = w->robots;
    if (r == NULL || r->check_can_file == NULL) return GZ_OK;
    if (r->check_can_file(r->ctx, w->l->db, out->website_filing.website, w->motion.row.kind,
                          &why) != GZ_MISSING)
        out->route = MOTION_BY_ROBOT;
    return GZ_OK;
}

static enum gz_err find_motion_filing_destination(const struct motion_action_context *w,
                                                  struct motion_filing_destination   *out)
{
    DEFER(filing_fini) struct filing                     first = {0};
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    *out = (struct motion_filing_destination){.route = MOTION_AT_COUNTER};
    enum gz_err e = filing_get(w->l->db, bytes_str(w->suit->reference), &first);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    out->main_filing_id = first.id;
    /* If the court has reported no status, the suit was not filed online. The motion must then be
     * filed in person too. */
    if (first.status.n == 0) return GZ_OK;
    e = website_filing_get(w->l->db, first.id, &out->website_filing);
    if (e != GZ_MISSING) return e == GZ_OK ? choose_robot_filing_if_supported(w, out) : e;
    TRY(court_sync_state_get(w->l->db, &feed));
    DEFER(json_unref) json_t *rules = court_filing_rules_decode(&feed);
    if (w->l->has_court && court_accepts_filing_kind(rules, w->motion.row.kind))
        out->route = MOTION_BY_API;
    return GZ_OK;
}

enum gz_err motion_choose_filing_channel(const struct motion_action_context *w,
                                         enum motion_filing_channel         *out)
{
    struct motion_filing_destination target;
    TRY(find_motion_filing_destination(w, &target));
    *out = target.route;
    return GZ_OK;
}

/* --- building the motion's filing and its files ----------------------------------------------- */

static enum gz_err add_stamped_documents_to_package(const struct motion_action_context *w,
                                                    struct filing_package              *p)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    struct scan_batch_queue *piles = w->l->sealing == NULL ? NULL : w->l->sealing->scan_batches;
    if (piles != NULL && scan_batch_queue_has_suit(piles, w->suit->id))
        return refuse(w->why, GZ_CONFLICT, "盖章扫描件仍在识别中：请在识别完成后提交");
    TRY(motion_render_documents_for_sealing(w, &seals));
    if (seals.unsealed_n > 0 && official_seals_are_required(w->l))
        return refuse_for_missing_seals(&seals, w->why);
    for (struct document_seal_status *one = seals.documents; one < seals.documents + seals.n;
         one++) {
        DEFER(buf_fini) struct buf sealed = {0};
        const bool                 has_seal = one->sealed_version.state != SEAL_NONE;
        if (has_seal) TRY(stamped_pages_decrypt(w->l, w->suit, &one->sealed_version, &sealed));
        TRY(filing_package_add_document(p, one->category, one->name,
                                        buf_bytes(has_seal ? &sealed : &one->pdf)));
    }
    return GZ_OK;
}

static enum gz_err make_motion_package(const struct motion_action_context *w,
                                       struct loaded_suit *suit, struct filing_package *p)
{
    DEFER(suit_as_filed_fini) struct suit_as_filed held = {0};
    const struct motion                           *m = &w->motion;
    TRY(suit_as_filed_read(suit, &held));
    p->filing = json_pack("{s:s, s:s, s:s, s:s}", "reference", m->row.reference, "kind",
                          m->row.kind, "court", held.court, "about", w->suit->reference);
    if (p->filing == NULL) return GZ_MEMORY;
    TRY(add_stamped_documents_to_package(w, p));
    return motion_add_data_to_package(w->l, m->text, p);
}

/* --- filing on a court's website -------------------------------------------------------------- */

static const struct filing_file *find_package_file(const struct filing_package *p,
                                                   const json_t                *item)
{
    struct hash digest;
    if (text_from_hex(json_member_bytes(item, "sm3"), digest.b, sizeof digest.b) != GZ_OK)
        return NULL;
    for (size_t i = 0; i < p->files_n; i++)
        if (hash_eq(p->files[i].sm3, digest)) return &p->files[i];
    return NULL;
}

/* Adds one document or item of evidence to a filing for a court's website. Websites need short,
 * plain file names, so evidence is named by its number. */
static enum gz_err add_website_upload_file(const struct litigation_context *l,
                                           const struct filing_package *p, const json_t *item,
                                           struct website_filing_package *to)
{
    const struct filing_file   *file = find_package_file(p, item);
    const json_int_t            number = json_member_int(item, "number");
    struct website_upload_file *paper = &to->files[to->n++];
    if (file == NULL) return GZ_CORRUPT;
    TRY(file->evidence_number[0] == 0
            ? buf_add(&paper->pdf, buf_bytes(&file->encrypted_content))
            : evidence_read_first_file(l->bank, l->db, bytes_str(file->evidence_number),
                                       &paper->pdf));
    paper->upload_field = number == 0 ? "申请书" : "证据";
    if (number == 0)
        (void)snprintf(paper->name, sizeof paper->name, "%s", json_member_str(item, "name"));
    else
        (void)snprintf(paper->name, sizeof paper->name, "证据%d.%s", (int)number,
                       filing_file_extension(buf_bytes(&paper->pdf)));
    return GZ_OK;
}

static enum gz_err make_website_motion_package(const struct motion_action_context *w,
                                               const struct motion_loan_snapshot  *snapshot,
                                               const struct filing_package        *p,
                                               struct website_filing_package      *out)
{
    const json_t *lists[] = {json_object_get(p->filing, "documents"),
                             json_object_get(p->filing, "evidence")};
    const json_t *text = w->motion.text;
    out->files = calloc(json_array_size(lists[0]) + json_array_size(lists[1]), sizeof *out->files);
    out->form_values =
        json_pack("{s:s, s:s, s:O*}", "种类", motion_kind_title(w->motion.kind), "说明",
                  json_member_str(text, "says"), "金额", json_object_get(text, "amount"));
    if (out->files == NULL || out->form_values == NULL) return GZ_MEMORY;
    for (size_t k = 0; k < COUNT_OF(lists); k++)
        for (size_t i = 0; i < json_array_size(lists[k]); i++)
            TRY(add_website_upload_file(w->l, p, json_array_get(lists[k], i), out));
    return buf_add(&out->contract_no, bytes_str(snapshot->history->contract_no));
}

static enum gz_err order_robot_to_file_motion(void                                        *ctx,
                                              const struct robot_order_to_file_on_website *order,
                                              int64_t                                     *task)
{
    const struct motion_action_context *w = ctx;
    return w->robots->create_task(w->robots->ctx, w->l->db, order, task);
}

/* --- the last check before sending ------------------------------------------------------------ */

enum gz_err motion_check_before_sending(const struct litigation_context *l, int64_t filing_id,
                                        struct buf *why)
{
    DEFER(filing_fini) struct filing                               f = {0};
    DEFER(suit_fini) struct suit                                   s = {0};
    DEFER(motion_action_context_fini) struct motion_action_context w = {
        .l = l, .suit = &s, .why = why};
    DEFER(motion_loan_snapshot_fini) struct motion_loan_snapshot basis = {0};
    TRY(filing_get_by_id(l->db, filing_id, &f));
    TRY(suit_get_by_id(l->db, f.suit_id, &s));
    const enum gz_err e = motion_read(l, &s, bytes_str(f.reference), &w.motion);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    if (w.motion.state == MOTION_COUNTER)
        return refuse(w.why, GZ_CONFLICT, "本申请已在窗口提交，未重复提交");
    return motion_read_loan_and_check_up_to_date(&w, &basis);
}

/* Holds back an unsent motion that has become outdated. Appeals, evidence and responses are never
 * held back, because they have deadlines and do not depend on the amount owed. */
enum gz_err motion_hold_filing_if_outdated(const struct litigation_context *l,
                                           const struct filing             *f)
{
    DEFER(buf_fini) struct buf why = {0};
    enum motion_kind           kind;
    if (!filing_is_unsent(f) || !motion_kind_from_code(bytes_str(f->kind), &kind) ||
        kind == MOTION_APPEAL || kind == MOTION_EVIDENCE || kind == MOTION_OPINION ||
        kind == MOTION_REPLY)
        return GZ_OK;
    const enum gz_err e = motion_check_before_sending(l, f->id, &why);
    if (e != GZ_CONFLICT) return e;
    TRY(filing_send_back_unsent(l->db, f->id, FILING_NOT_SENT));
    return GZ_BUSY;
}

/* --- queuing a motion's filing for sending ---------------------------------------------------- */

static enum gz_err store_motion_filing(struct motion_action_context   *w,
                                       const struct motion_transition *transition,
                                       const struct follow_up_filing  *follow_up)
{
    TRY(motion_transition_prepare(w, transition));
    DB_BEGIN(w->l->db);
    TRY(motion_transition_store(w, transition));
    TRY(follow_up_filing_enqueue(w->l, w->by, follow_up, w->why));
    if (w->motion.kind == MOTION_AMENDMENT)
        TRY(attach_amendment_to_loan_change_task(w->l->db, follow_up->main_filing_id,
                                                 follow_up->f->id,
                                                 loan_changes_reported_by_amendment(&w->motion)));
    return db_commit(w->l->db);
}

enum gz_err motion_queue_filing(struct motion_action_context *w)
{
    DEFER(motion_loan_snapshot_fini) struct motion_loan_snapshot     basis = {0};
    DEFER(filing_package_fini) struct filing_package                 p = {0};
    DEFER(website_filing_package_fini) struct website_filing_package for_site = {0};
    const struct motion_row                                         *r = &w->motion.row;
    struct motion_filing_destination                                 target;
    DEFER(filing_fini) struct filing f = {.id = w->motion.filing.id,
                                          .matter_id = w->suit->matter_id,
                                          .suit_id = w->suit->id,
                                          .approved = r->content};
    memcpy(f.reference, r->reference, sizeof f.reference);
    memcpy(f.kind, r->kind, sizeof f.kind);
    TRY(motion_check_state_allows_action(w, MOTION_ACTION_FILE));
    TRY(wait_for_court_filing_list_sync(w->l, w->why));
    TRY(find_motion_filing_destination(w, &target));
    if (target.route == MOTION_AT_COUNTER)
        return refuse(w->why, GZ_CONFLICT, "该法院不在线接收此类申请：请打印盖章，到窗口提交");
    const bool by_robot = target.route == MOTION_BY_ROBOT;
    if (by_robot)
        TRY(w->robots->check_can_file(w->robots->ctx, w->l->db, target.website_filing.website,
                                      r->kind, w->why));
    TRY(motion_read_loan_and_check_up_to_date(w, &basis));
    TRY(make_motion_package(w, &basis.loaded, &p));
    TRY(by_robot ? make_website_motion_package(w, &basis, &p, &for_site)
                 : filing_check_sizes(w->l, &p, w->why));
    const enum gz_err e = filing_encrypt(w->l->bank, w->l->db, &f, &p);
    if (e == GZ_LIMIT) return refuse(w->why, e, "内容超过法院在线收件的上限：请到窗口提交");
    TRY(e);
    /* Check for changed loan records now, so that the resulting staff task exists before this
     * amendment closes it. */
    if (w->motion.kind == MOTION_AMENDMENT) TRY(suit_check_loan_changes(w->l, w->suit));
    const struct website_filing_channel channel = {bytes_str(target.website_filing.website), w,
                                                   order_robot_to_file_motion};
    const struct follow_up_filing       later = {&f, &p, target.main_filing_id,
                                                 by_robot ? &channel : NULL, &for_site};
    return store_motion_filing(
        w,
        &(struct motion_transition){"filed", MOTION_SENDING,
                                    .checked_record_seq = basis.newest_record_seq},
        &later);
}
