/* What staff do with a suit at the court: hand in what was approved, look beforehand what the court
 * would say, amend, withdraw. The papers go out by themselves afterwards (send_filings.h). */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/filing/filing_parcel.h"
#include "app/litigation/filing/site_parcel.h"
#include "app/litigation/litigation.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit.h"
#include "store/people/account.h"

/* For robots: a filing with its papers, or what a court has asked for. All borrowed. */
struct site_order {
    const struct filing *f;
    const char          *login, *receipt; /* of the suit that is supplemented; "" for a suit */
    struct site_parcel  *parcel;
};

/* batch: a name under which the court's clerks review many together; empty: none. The approved
 * papers of the suit: its first filing; other bytes for one that the court has not
 * taken; or, where the court asks for a supplement, what is new in them or was asked for.
 * They are sealed first, as suit_seal_for_filing says, whose errors are these too.
 * GZ_MISSING: no such suit, or its court takes nothing on line;
 * GZ_CONFLICT: it is not approved, its loan's records have changed (suit_changes.h), a right is
 * over (right_findings.h), or the court has it already; GZ_BUSY: an earlier sending may still take
 * effect, or the court's rules are not known yet. *why says what to do. */
enum gz_err suit_file(const struct litigation *l, const struct account *by, struct bytes reference,
                      struct bytes batch, struct buf *why);
/* The same on the court's site, which only has pages. Robots get it in the transaction that stores
 * it, so that both or neither is there. */
struct site_way {
    struct bytes system; /* the site, as its flows call it */
    void        *ctx;
    /* *task: the robots' number for it. login: the account that has to do it; "" any. */
    enum gz_err (*order)(void *ctx, const struct site_order *order, int64_t *task);
};
/* Errors as of suit_file; GZ_CONFLICT also where the site would not take it. */
enum gz_err suit_file_on_site(const struct litigation *l, const struct account *by,
                              struct bytes reference, struct bytes batch,
                              const struct site_way *way, struct buf *why);
/* Does the court of this suit take filings over its interface? Then nothing new goes to its site.
 * GZ_BUSY: its rules are not known yet. */
enum gz_err suit_has_interface(const struct litigation *l, struct bytes reference, bool *has,
                               struct buf *why);

/* What the court would say: its result for the line, with all defects. Files that it lacks are
 * uploaded, nothing is filed. A new reference. GZ_IO: the court does not answer. */
enum gz_err suit_check_filing(const struct litigation *l, const struct court *court,
                              struct bytes reference, json_t **result, struct buf *why);

/* What a supplement of the suit as it is drafted now would bring to each request of the court
 * (asked_supplement_answers). A new reference; NULL: none is asked, or none can be made. */
enum gz_err suit_supplement_answers(const struct litigation *l, struct bytes reference,
                                    json_t **answers);

/* A signed request about a suit that the court has: to withdraw it, or to change what it claims or
 * of whom (变更诉讼请求). Errors as of suit_file. */
enum suit_request { SUIT_WITHDRAWAL, SUIT_AMENDMENT };
struct suit_paper_request {
    enum suit_request what;
    struct bytes      pdf;
};
enum gz_err suit_ask_court(const struct litigation *l, const struct account *by,
                           struct bytes reference, struct suit_paper_request request,
                           struct buf *why);

/* A filing about a suit that its caller has made and sealed (filing_store.h). All borrowed. */
struct later_filing {
    struct filing         *f; /* with an id: other bytes for one that the court has not taken */
    struct filing_parcel  *parcel;
    int64_t                first_id; /* of the suit's own */
    const struct site_way *way;      /* NULL: over the interface */
    struct site_parcel    *for_site;
};
/* In a transaction. GZ_BUSY, GZ_CONFLICT, with *why: the court has, or may get, earlier bytes. */
enum gz_err later_filing_put(const struct litigation *l, const struct account *by,
                             const struct later_filing *later, struct buf *why);
/* GZ_CONFLICT, with *why: a file is larger than its court takes. */
enum gz_err filing_check_sizes(const struct litigation *l, const struct filing_parcel *p,
                               struct buf *why);
/* Any filing, as the next. */
enum gz_err filing_give_up(struct db *db, struct filing *f, bool *is_free, struct buf *why);
/* In a transaction: the suit is given up before the court has it, or after it is through with it.
 * False in *is_free: it may be on its way, or is there; *why says so. */
enum gz_err suit_give_up_filing(struct db *db, const struct suit *s, bool *is_free,
                                struct buf *why);
