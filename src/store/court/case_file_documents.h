/* The rows of each suit's file list (卷宗目录). Items are only appended, and their numbers and
 * files never change. Every function that writes runs in a transaction.
 * app/court/file_list/case_file_list.h decrypts the texts. */
#pragma once
#include "litigation/court_filing_json.h"
#include "store/court/filing_file_upload.h"

/* How far a document has got on its way to the case system. The database stores these numbers. */
enum case_file_item_state {
    FILE_WAITING = 1, /* The document is not yet sent, or the outcome is unknown. */
    FILE_SENT = 2,    /* The case system has the document; the state is final. */
    FILE_REFUSED = 3,
    FILE_MANUAL = 4,
    FILE_IMPORTED = 5, /* A clerk has imported the document by hand; the state is final. */
};
enum { FILE_ORIGIN_MAX = 100 };

struct case_file_item_row {
    int64_t filed_id; /* The suit's ID. */
    int     number;   /* The item's position in the file list, from 1. */
    /* Identifies where the document came from. No two documents of a suit have the same origin. */
    char    origin[FILE_ORIGIN_MAX + 1];
    char    slot[FILING_CODE_MAX + 1];
    /* The submitter's position among the suit's participants, from 1; 0 for the court. */
    int     submitter_position;
    int64_t evidence_number; /* The item's number in the plaintiff's evidence, or 0. */
    bool    is_restricted;
    /* The case system got the document before it was restricted, so may hold an open copy. */
    bool    is_restriction_pending;
    /* The document's docket entry was struck out, so it is not sent to the case system. */
    bool    is_struck_out;
    enum case_file_item_state state;
    int64_t                   added_ms, changed_ms;
    struct upload             file; /* The document's size, SM3 digest and media type. */
};

/* Counts a suit's document changes. Its list is stale while listed_change_count < change_count. */
struct case_file_list_change_counts {
    int64_t change_count, listed_change_count;
};
/* Creates a suit's file list, to be filled later. A second call changes nothing. */
enum gz_err case_file_list_create_for_suit(struct db *db, int64_t filed_id);
/* Marks the suit's file list as out of date, if the suit has one. */
enum gz_err case_file_list_mark_outdated(struct db *db, int64_t filed_id);
/* Reads the counters that show if a suit's list of documents is stale. GZ_MISSING: no list. */
enum gz_err case_file_list_get_change_counts(struct db *db, int64_t filed_id,
                                             struct case_file_list_change_counts *out);
enum gz_err case_file_list_mark_up_to_date(struct db *db, int64_t filed_id,
                                           int64_t listed_change_count);
/* Records that a suit's file list could not be updated, and when to try again. */
enum gz_err case_file_list_postpone_update(struct db *db, int64_t filed_id, int64_t now_ms,
                                           int64_t next_ms);
/* Finds a suit whose file list is out of date and due for an update. GZ_MISSING: there is none. */
enum gz_err case_file_list_find_suit_needing_update(struct db *db, int64_t now_ms,
                                                    int64_t *filed_id);

/* Records that a document came from the case system, so that the case file never lists it. */
enum gz_err mark_document_as_from_case_system(struct db *db, int64_t filed_id,
                                              const struct hash *sm3);
enum gz_err is_document_from_case_system(struct db *db, int64_t filed_id, const struct hash *sm3,
                                         bool *out);

enum gz_err case_file_item_row_add(struct db *db, const struct case_file_item_row *r,
                                   struct bytes name);
/* Stores whether the document is restricted or struck out. Sets is_restriction_pending if it is
 * newly restricted and the case system may have it (sent, imported, downloaded or being sent). */
enum gz_err case_file_item_set_restricted_and_struck(struct db                       *db,
                                                     const struct case_file_item_row *r);
/* Records that a clerk restricted it in the case system too. GZ_MISSING: nothing was pending. */
enum gz_err case_file_item_clear_pending_restriction(struct db *db, int64_t filed_id,
                                                     int64_t number);
enum gz_err case_file_has_pending_access_restriction(struct db *db, int64_t filed_id, bool *out);

struct case_file_item_state_change {
    enum case_file_item_state state;
    int64_t                   now_ms;
    int64_t                   next_ms; /* When a waiting or refused item is sent again. */
    struct bytes              note;
};
/* Changes an item's state, unless the item is already sent or imported. */
enum gz_err case_file_item_row_set_state(struct db *db, int64_t filed_id, int number,
                                         const struct case_file_item_state_change *change);

/* Receives a file list item. `name` and `note` are encrypted and borrowed; `note` may be empty. */
typedef enum gz_err (*file_item_visitor)(void *ctx, const struct case_file_item_row *r,
                                         struct bytes name, struct bytes note);
/* Visits the items of a suit's file list in the order of their numbers. */
enum gz_err case_file_item_row_each_in_suit(struct db *db, int64_t filed_id,
                                            file_item_visitor visit, void *ctx);
/* Visits the next item that is due to be sent to the case system. GZ_MISSING: none is due. */
enum gz_err case_file_item_visit_next_to_send(struct db *db, int64_t now_ms,
                                              file_item_visitor visit, void *ctx);
/* Visits the items of all suits that a clerk must import into the case system by hand. */
enum gz_err case_file_visit_items_to_import_by_hand(struct db *db, file_item_visitor visit,
                                                    void *ctx);
/* Postpones the sending of all waiting or refused case file documents to next_ms. */
enum gz_err case_file_item_postpone_all_unsent(struct db *db, int64_t next_ms);
/* Returns since when the most delayed case file has waited, either for a document to be sent or for
 * its file list to be updated. An alarm uses this. GZ_MISSING: nothing is delayed. */
enum gz_err case_file_get_time_of_oldest_unsent_change(struct db *db, int64_t *since_ms);

/* A suit with documents that a clerk must import into the case system by hand. */
struct suit_awaiting_manual_import {
    int64_t filed_id;
    int64_t since_ms; /* Since when the oldest document has waited for import. */
    int64_t document_count;
};
typedef enum gz_err (*pending_manual_import_visitor)(void                                     *ctx,
                                                     const struct suit_awaiting_manual_import *due);
/* Visits the suits of all courts that have documents to import by hand, in the order of IDs. */
enum gz_err list_suits_awaiting_manual_import(struct db *db, pending_manual_import_visitor visit,
                                              void *ctx);
/* GZ_MISSING: the suit has no documents to import by hand. */
enum gz_err get_suit_awaiting_manual_import(struct db *db, int64_t filed_id,
                                            struct suit_awaiting_manual_import *out);
