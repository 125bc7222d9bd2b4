/* The data of a suit's page: the suit's content, its problems and the records behind it. A loan
 * without a suit is shown as the suit that could be drafted. */
#pragma once
#include "api/litigation/suit_command_json.h"
#include "app/litigation/lists/suit_court_status.h"
#include "app/litigation/filing/staff_task_for_loan_changes.h"
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"
#include "base/time.h"
#include "store/people/user_account.h"

enum { SUIT_REFUSAL_SIZE = 256 };
struct suit_permission {
    bool is_granted;
    char refusal[SUIT_REFUSAL_SIZE]; /* Why the action is refused; "" if it is allowed. */
};

/* Everything that a suit's page shows. The struct points into itself, so it must not be copied. */
struct suit_view {
    struct suit                          row; /* The suit; its id is 0 if the loan has none. */
    struct loaded_suit                   loaded;
    struct suit_status                   status;
    struct loan_facts                    facts;
    struct date                          today;
    /* The suit's content as JSON. For a loan without a suit, a preview of the suit that could be
     * drafted today, or JSON null if drafting is impossible. */
    json_t                              *suit;
    struct suit_gate                     problems;
    /* The caller sets this for the panel of next steps. NULL: the bank has no robots. */
    const struct motion_robot_callbacks *robots;

    /* The remaining members depend on the current user, and are set by suit_view_prepare_page. */
    /* The to-do task of informing the court that the loan has changed. task.from_seq is 0 if there
     * is no such task. */
    struct changed_loan_task task;
    struct date lacking_since; /* the day of a file that lacks the loan, until that is checked */
    struct {
        struct suit_permission approve, give_back, drop, draft, file, download, release;
    } may;
};
void suit_view_fini(struct suit_view *v); /* Wipes and frees the view. Use with DEFER. */

/* Loads the data of a suit's page. `id` is a suit's reference or a loan's public ID. GZ_MISSING: it
 * does not exist, or the user may not access it. The caller zeroes *out first, and calls
 * suit_view_fini even after an error. */
enum gz_err suit_view_open(const struct litigation_context *l,
                           const struct permission_request *permit, struct bytes id,
                           struct time now, struct suit_view *out, struct buf *why);
/* Returns whether the record with this ID belongs to the view's loan. */
bool        suit_view_has_record(const struct suit_view *v, struct bytes id);

/* Decides what `who` may do. If the loan has changed since the filing, this also creates the task
 * of informing the court. */
enum gz_err suit_view_prepare_page(const struct litigation_context *l, const struct account *who,
                                   struct suit_view *v);
/* Returns the prepared page as a new SuitPage object (data/api/pages/bank/suit.json). */
enum gz_err suit_view_json(const struct litigation_context *l, struct suit_view *v, json_t **out);
/* Appends the suit's documents to *out as {"papers":[{"name","paper"}],"sources":{…}}. The list is
 * empty if the suit is too incomplete. */
enum gz_err suit_view_write_documents(const struct litigation_context *l, struct suit_view *v,
                                      struct buf *out);
#define COMPLAINT_DOCX "complaint.docx"
/* Appends the PDF with this name, or the Word file for COMPLAINT_DOCX. GZ_MISSING: there is no such
 * document. */
enum gz_err suit_view_render_document(const struct litigation_context *l, struct suit_view *v,
                                      struct bytes name, struct buf *out);
