/* A suit as filed with its court: only what the court has received, never a later draft or a filing
 * in transit. It has the same shape whether the suit was filed through the court's API or by an RPA
 * robot on the court's website, or was recovered from the court. */
#pragma once
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "litigation/loan_event.h"

enum party_role_as_filed {
    ON_FILE_OTHER,
    ON_FILE_BANK /* the plaintiff or its agent */,
    ON_FILE_DEFENDANT
};
struct party_as_filed {
    enum party_role_as_filed role;
    const char              *name, *id_number; /* "" if absent */
    /* The defendant's identifier in the loan's history; "" until the caller sets it. */
    const char              *key;
};

/* The list of a suit's participants that applies from one moment on. A docket entry names a party
 * by its position in this list, counted from 1. */
struct participant_list_as_filed {
    int64_t                at_ms;
    struct date            on;
    json_t                *stored; /* the participants as they were filed */
    struct party_as_filed *all;
    size_t                 n;
};

struct suit_as_filed {
    const char         *reference;
    const char         *court;       /* the court's code, or its name for a website filing */
    struct date         received_on; /* the day on which the court first received the suit */
    /* The court's latest status of the suit. Docket entries that the court has struck out are
     * omitted, and entries that its system has lost are restored. */
    struct court_status status;
    /* The participants as filed, and after each supplement or granted amendment. */
    struct {
        struct participant_list_as_filed *all;
        size_t                            n;
    } participant_lists;
    struct identifier_list loan_note_numbers,
        collateral;                        /* the loan note numbers and the collateral claimed */
    struct identifier_list declared_notes; /* the notes that the complaint declares due */
    struct money           costs;          /* the costs claimed */
    struct money           claimed;        /* the total, as last amended; 0: unknown */
    int64_t            filing_id; /* the ID of the filing that the court's documents belong to */
    /* The file with what the judgment orders; empty until suit_as_filed_read_operative_part is
     * called. */
    struct buf         operative_part;
    struct memory_pool pool; /* owns the texts and lists */
};
void suit_as_filed_fini(struct suit_as_filed *h); /* Frees its contents. Use with DEFER. */

/* Reads the suit as the court has it on file. GZ_MISSING: no court has received the suit. */
enum gz_err suit_as_filed_read(struct loaded_suit *s, struct suit_as_filed *out);
/* Reads the file with the orders of the court's current decision into h->operative_part, if the
 * bank has fetched that file. */
enum gz_err suit_as_filed_read_operative_part(struct loaded_suit *s, struct suit_as_filed *h);
/* Appends a list of the suit's participants that applies from the time `valid_from`. Takes
 * ownership of `participants`. */
enum gz_err suit_as_filed_add_participants(struct suit_as_filed *h, const char *valid_from,
                                           json_t *participants);

/* Returns the participants at the time of this docket entry, or the newest if e is NULL. Never
 * returns NULL. */
const struct participant_list_as_filed *suit_as_filed_participants_at(const struct suit_as_filed *h,
                                                                      const struct docket_entry *e);
/* Returns the participant whom the docket entry names, or NULL. */
const struct party_as_filed *suit_as_filed_party_of_docket_entry(const struct suit_as_filed *h,
                                                                 const struct docket_entry  *e);
