/* Staff enter a record by hand: what no system sends, or what corrects another record. Values are
 * read as people type them (intake/typed_cell.h). The caller is outside of a transaction and of the
 * key gate, and has the new record published.
 *
 * Refusals have a sentence in *why. GZ_MALFORMED: a value or file; GZ_MISSING: no such loan or
 * record, or he does not reach it; GZ_CONFLICT: not recorded as things stand; GZ_BUSY: the clock
 * cannot be trusted. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/people/account.h"

#define ENTERED_SOURCE "page"
#define ENTERED_SYSTEM "固证网页补记"  /* the source_system of what staff enter */
#define ENTERED_KIND   "case.event"    /* of what is entered for the list of last days */
#define JUDGMENT_KIND  "case.judgment" /* and of what is entered about a judgment */
enum { ENTERED_FILES_MAX = 2 };

struct record_entering {
    const struct bank    *bank;
    struct db            *db;
    const struct account *who;
    const struct permit  *permit; /* by which he reaches loans; NULL: the caller has checked */
    struct time           now;
};

struct entered_correction {
    struct bytes record; /* its evidence number */
    struct bytes field;  /* name or label; it may have no value yet */
    struct bytes value;
    struct bytes reason; /* from where the new value is known */
    struct bytes proof;  /* a PDF, JPEG or PNG; empty: none */
};
/* An evidence.correction in the name of the record's source, and with it or not at all the proof
 * as an evidence.note about the correction. id: the correction's evidence number. */
enum gz_err enter_correction(const struct record_entering *x, const struct entered_correction *c,
                             char id[ENTRY_ID_SIZE + 1], struct buf *why);
/* Records all of these corrections, which have no proof, or none. id: that of the first. */
enum gz_err enter_corrections(const struct record_entering    *x,
                              const struct entered_correction *list, size_t n,
                              char id[ENTRY_ID_SIZE + 1], struct buf *why);

struct entered_addition {
    int64_t       loan_id;
    const char   *kind;
    const json_t *fields; /* texts by name, but contract_no; occurred_at is now where it lacks */
    struct bytes  files[ENTERED_FILES_MAX]; /* file/1, file/2; as the proof above */
    /* What is stored in the record's transaction, with its evidence number; may be NULL. */
    enum gz_err (*along)(void *ctx, const char *id);
    void                          *ctx;
    const struct entered_addition *also; /* the next record of the same transaction, or NULL */
    /* If set, the evidence number of the record that it corrects, annotates or follows. It is then
     * recorded under that record's source, and so in that record's matter. */
    struct bytes                   about;
    bool is_by_customer; /* The record then names the phone as its source system. */
};
/* A record of the source "page". A day in place of a time is recorded as occurred_on or
 * delivered_on; in a kind without that field it is the day's first second. *why: after GZ_OK what
 * he should look at, if anything. */
enum gz_err enter_addition(const struct record_entering *x, const struct entered_addition *a,
                           char id[ENTRY_ID_SIZE + 1], struct buf *why);

/* A correction or a note by its fields. entry: {"key", "kind", "about", "fields"}. key: the same
 * where he asks again; about: the evidence number that it is of. *out: {"id", "notices"}. */
enum gz_err enter_record(const struct record_entering *x, const json_t *entry, json_t **out,
                         struct buf *why);
