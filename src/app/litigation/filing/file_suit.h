/* Staff actions on a suit at the court: file the approved documents, run the court's pre-check,
 * amend and withdraw. Filings are queued here and sent in the background (send_filings.h). */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/filing/filing_package.h"
#include "app/litigation/filing/website_filing_package.h"
#include "app/litigation/litigation_context.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit_table.h"
#include "store/people/user_account.h"

/* An order for an RPA robot to submit a filing on a court's website. All pointers are borrowed. */
struct robot_order_to_file_on_website {
    const struct filing           *f;
    /* The login for the court's website, and the receipt number of the suit that the filing belongs
     * to; "" for a new suit. */
    const char                    *login, *receipt_number;
    struct website_filing_package *package;
};

/* Queues the suit's approved documents: as its first filing, as a replacement for a filing that the
 * court has not accepted, or as a supplement if the court asked for one. `batch` is an optional
 * name under which the clerks review many suits together. The documents first get the bank's seal,
 * which can fail too. *why says what to do about an error:
 * - GZ_MISSING: there is no such suit, or its court accepts no online filings.
 * - GZ_CONFLICT: the suit is not approved or sealed, it is held (suit_gate.h), or the court already
 *   has it.
 * - GZ_BUSY: an earlier attempt may still take effect, the court's rules are not known yet, or an
 *   incident has suspended new business. */
enum gz_err suit_submit_to_court(const struct litigation_context *l, const struct account *by,
                                 struct bytes reference, struct bytes batch, struct buf *why);
/* The route for filing through the website of a court without an API. `create_robot_task` is called
 * in the transaction that stores the filing, so that the filing and the robot's task are created
 * together. */
struct website_filing_channel {
    struct bytes site_name; /* the name by which robot scripts refer to the website */
    void        *ctx;
    /* Creates the robot's task and returns its id in *task. order->login is the site account that
     * must be used; "" means any. */
    enum gz_err (*create_robot_task)(void *ctx, const struct robot_order_to_file_on_website *order,
                                     int64_t *task);
};
/* Queues the suit's approved documents for a robot to submit on a court's website. Fails as
 * suit_submit_to_court does, and also with GZ_CONFLICT if the site would reject the suit. */
enum gz_err suit_submit_on_website(const struct litigation_context *l, const struct account *by,
                                   struct bytes reference, struct bytes batch,
                                   const struct website_filing_channel *channel, struct buf *why);
/* Sets *uses_api if the suit is filed, or would be filed, through the court's API. Nothing new goes
 * to the court's website then. GZ_BUSY: the court's filing rules have not been fetched yet. */
enum gz_err suit_uses_court_api(const struct litigation_context *l, struct bytes reference,
                                bool *uses_api, struct buf *why);

/* Asks the court to validate the suit without filing it. Files that the court lacks are uploaded.
 * *result is a new reference to the court's result, with all validation errors. GZ_IO: the court
 * does not answer. */
enum gz_err suit_precheck_at_court(const struct litigation_context *l, const struct court *court,
                                   struct bytes reference, json_t **result, struct buf *why);

/* Previews how a supplement from the current draft would answer each of the court's requests
 * (describe_how_supplement_meets_requests). *answers is a new reference, or NULL if no supplement
 * is requested or none can be made. */
enum gz_err suit_preview_reply_to_supplement_request(const struct litigation_context *l,
                                                     struct bytes reference, json_t **answers);

/* The requests that suit_submit_withdrawal_or_amendment can submit as a signed PDF about a suit
 * that the court has: to withdraw the suit, or to amend its claims or defendants (变更诉讼请求). */
enum withdraw_or_amend_kind { SUIT_WITHDRAWAL, SUIT_AMENDMENT };
struct withdraw_or_amend_request {
    enum withdraw_or_amend_kind kind;
    struct bytes                pdf;
};
enum gz_err suit_submit_withdrawal_or_amendment(const struct litigation_context *l,
                                                const struct account *by, struct bytes reference,
                                                struct withdraw_or_amend_request request,
                                                struct buf                      *why);

/* A follow-up filing in a suit, which the caller has built and encrypted (filing_encryption.h). All
 * pointers are borrowed. */
struct follow_up_filing {
    /* The filing to store. If f->id is set, it replaces a filing that the court has not
     * accepted. */
    struct filing                       *f;
    struct filing_package               *package;
    int64_t                              main_filing_id;
    const struct website_filing_channel *channel; /* NULL: file through the API */
    struct website_filing_package       *website_package;
};
/* Stores the filing and queues it for sending, in the caller's transaction. GZ_BUSY or GZ_CONFLICT,
 * explained in *why: the court has, or may still receive, an earlier version of this filing. */
enum gz_err follow_up_filing_enqueue(const struct litigation_context *l, const struct account *by,
                                     const struct follow_up_filing *follow_up, struct buf *why);
/* Returns GZ_CONFLICT, explained in *why, if a file exceeds the court's size limit. */
enum gz_err filing_check_sizes(const struct litigation_context *l, const struct filing_package *p,
                               struct buf *why);
