#include "app/litigation/motion/motion_state_transition.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_type_conversions.h"

enum gz_err motion_read_seal_checklist(const struct motion_action_context *w,
                                       struct suit_seal_checklist         *out)
{
    out->suit = w->suit;
    out->motion_reference = w->motion.row.reference;
    JSON_EACH(paper, json_object_get(w->motion.drafted, "papers")) {
        struct hash text;
        TRY(text_from_hex(json_member_bytes(paper, "sm3"), text.b, sizeof text.b));
        const struct motion_document_to_seal printed = {json_member_str(paper, "name"), text,
                                                        json_member_bool(paper, "needs_seal")};
        TRY(suit_seal_checklist_add_motion_document(w->l, out, &printed));
    }
    return GZ_OK;
}

struct rendered_pdf_collector_for_sealing {
    struct suit_seal_checklist *seals;
    size_t                      n;
};

static enum gz_err add_pdf_to_seal_checklist(void *ctx, const struct motion_document_pdf *document)
{
    struct rendered_pdf_collector_for_sealing *p = ctx;
    if (p->n == p->seals->n) return GZ_CORRUPT;
    struct document_seal_status *to = &p->seals->documents[p->n++];
    to->category = document->court_category;
    return buf_add(&to->pdf, document->pdf);
}

enum gz_err motion_render_documents_for_sealing(const struct motion_action_context *w,
                                                struct suit_seal_checklist         *out)
{
    struct rendered_pdf_collector_for_sealing p = {.seals = out};
    TRY(motion_read_seal_checklist(w, out));
    TRY(motion_render_each_document(w->l, w->motion.text, add_pdf_to_seal_checklist, &p));
    return p.n == out->n ? GZ_OK : GZ_CORRUPT;
}

/* Renders the motion's documents so that they can be stamped with the bank's seal. It first checks
 * that the motion could be filed, because an outdated motion must get no seal. */
static enum gz_err render_motion_for_sealing_if_current(const struct motion_action_context *w,
                                                        struct suit_seal_checklist         *out)
{
    DEFER(motion_loan_snapshot_fini) struct motion_loan_snapshot basis = {0};
    TRY(motion_check_state_allows_action(w, MOTION_ACTION_SEAL));
    TRY(motion_read_loan_and_check_up_to_date(w, &basis));
    return motion_render_documents_for_sealing(w, out);
}

enum gz_err stamp_motion_via_signing_service(const struct motion_action_context *w,
                                             struct documents_to_seal_selection  documents)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    TRY(render_motion_for_sealing_if_current(w, &seals));
    TRY(suit_seal_checklist_init_empty(w->l, w->suit, &seals));
    return seal_documents_via_service(w->l, w->by, &seals, documents, w->why);
}

enum gz_err motion_upload_stamped_scans(const struct motion_action_context *w,
                                        struct scan_batch_upload            upload)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    if (w->l->sealing == NULL || w->l->sealing->scan_batches == NULL)
        return refuse(w->why, GZ_MISSING, "本机无法识别盖章扫描件：请联系管理员");
    TRY(render_motion_for_sealing_if_current(w, &seals));
    upload.by = w->by;
    upload.suits_n = 1;
    upload.suits = &w->suit->id;
    upload.motion_documents = &seals;
    return scan_batch_queue_add_upload(w->l->sealing->scan_batches, &upload, w->why);
}

enum gz_err motion_confirm_hand_stamped_scans(
    const struct motion_action_context              *w,
    const struct staff_confirmation_of_stamped_scan *confirmation)
{
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist seals = {0};
    TRY(render_motion_for_sealing_if_current(w, &seals));
    return accept_stamped_scan_without_suit_check(w->l, w->by, &seals, confirmation, w->why);
}
