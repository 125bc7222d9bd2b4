/* A motion's documents as a ZIP, for a person who files them at the counter or uploads them. */
#include "app/litigation/motion/motion_state_transition.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "document/file_name.h"
#include "document/zip_writer.h"
#include "host/host.h"
#include "host/json_type_conversions.h"

#define DOWNLOADED "downloaded"
enum { BORROWER_BYTES_MAX = 90, DOCUMENT_NAME_BYTES_MAX = 200 };

static enum gz_err add_document(const struct motion_action_context *w, struct bytes folder,
                                struct document_seal_status *d, struct zip_writer *zip,
                                struct buf *out)
{
    DEFER(wiped_buf_fini) struct buf path = {0}, sealed = {0};
    const bool                       has_seal = d->sealed_version.state != SEAL_NONE;
    if (has_seal) TRY(stamped_pages_decrypt(w->l, w->suit, &d->sealed_version, &sealed));
    const struct bytes pdf = buf_bytes(has_seal ? &sealed : &d->pdf);
    TRY(buf_add(&path, folder));
    TRY(buf_add_byte(&path, '/'));
    TRY(file_name_append(bytes_str(d->name), DOCUMENT_NAME_BYTES_MAX, &path));
    TRY(zip_writer_begin_file(zip, buf_bytes(&path), pdf.n, out));
    return zip_writer_add_file_data(zip, pdf, out);
}

/* Pages enter many motions as handed in only if somebody had their papers. */
static enum gz_err note_download(struct motion_action_context *w)
{
    if (json_member_is(motion_last_action(&w->motion), "act", DOWNLOADED)) return GZ_OK;
    return motion_transition_commit(
        w, &(struct motion_transition){.action = DOWNLOADED, .to = w->motion.row.state});
}

enum gz_err motion_package_write(struct motion_action_context *w, struct buf *out)
{
    DEFER(motion_loan_snapshot_fini) struct motion_loan_snapshot basis = {0};
    DEFER(suit_seal_checklist_fini) struct suit_seal_checklist   seals = {0};
    DEFER(zip_writer_fini) struct zip_writer                     zip = {.at = clock_now()};
    DEFER(wiped_buf_fini) struct buf                             folder = {0};
    if (!motion_state_allows_action(w->motion.state, MOTION_ACTION_FILE))
        return refuse_all(w->why, GZ_CONFLICT, "本申请当前状态为“",
                          motion_state_label(w->motion.state),
                          "”：只能下载已批准、尚未提交法院的申请");
    TRY(motion_read_loan_and_check_up_to_date(w, &basis));
    TRY(motion_render_documents_for_sealing(w, &seals));
    TRY(buf_add_all(&folder, w->motion.row.reference, "_"));
    TRY(file_name_append(bytes_str(basis.history->borrower), BORROWER_BYTES_MAX, &folder));
    for (size_t i = 0; i < seals.n; i++)
        TRY(add_document(w, buf_bytes(&folder), &seals.documents[i], &zip, out));
    TRY(zip_writer_finish(&zip, out));
    return note_download(w);
}
