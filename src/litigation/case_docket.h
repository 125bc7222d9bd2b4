/* A case's docket (流程记录): the steps that its court has recorded, oldest first. The court stores
 * it as JSON (DocketEntry in data/api/court.openapi.json), and app/docket_decoding.h decodes it.
 * Pure. */
#pragma once
#include "base/date.h"
#include "base/time.h"
#include "litigation/court_filing_state.h"
#include "litigation/docket_entry_codes.h"

/* One step in a case's docket. A date in the year 0 is absent or unreadable. The texts are borrowed
 * from the decoded JSON and are "" when absent, never NULL. */
struct docket_entry {
    enum docket_entry_code    code; /* calculated for a reported service (reported_service.h) */
    enum docket_entry_outcome result;
    enum court_step_actor     actor; /* who took the step; COURT_ACTORS if absent or unknown */
    /* When the entry was recorded, and when its step happened or will happen. */
    struct time               recorded_at, occurs_at;
    bool                      has_recorded_at, has_occurs_at;
    /* The Beijing dates on which the entry was recorded and on which its step happens. They are set
     * even if no time of day was stored. */
    struct date               recorded_on, occurs_on;
    /* The day from which deadlines count: the earlier of the recording date and the stated date, as
     * a court's calendar may run ahead. Absent if the recording date is missing or far too late. */
    struct date               on;
    struct date               until; /* a deadline that the court has set */
    /* The due date of a settlement's first instalment. `until` then holds that of the last one. */
    struct date               first_instalment_due;
    int                       party; /* the participant's number, from 1; 0: absent; -1: invalid */
    /* the days allowed for payment after the decision takes effect; -1: absent */
    int                       days;
    /* the entry's code and result as stored, even if this version does not know them */
    const char               *code_name, *result_name;
    const char               *asset_number; /* the number of a frozen asset */
    const char               *text, *judge, *room;
    /* The court to which a ruling sends the case, or which hears an appeal. */
    const char               *court;
    /* An appeal decision's number, or a retrial's together with the number that it replaces. */
    const char               *case_number, *former_number;
    const char               *served_paper; /* the SM3 hash of the paper that a service names */
    const char               *file_hash;    /* the SM3 hash of the entry's first file, in hex */
    const char               *panel;        /* the panel (合议庭) that an assignment names */
    const char *service_method; /* how a document or summons was served, such as by post */
    /* The day on which the court received a defendant's document. In an entry about a party's
     * absence from a hearing, the day on which that party received the summons. */
    struct date received_on;
    enum docket_entry_code published_service; /* what a publication becomes (case/service.h) */
    struct date            published_on;      /* of a service or summons by publication */
    bool   is_too_early; /* a publication's period had not ended on the stored day */
    /* A transfer to another court has cancelled this hearing or assignment of a judge. */
    bool   is_void;
    bool   is_interlocutory; /* a step of an appeal against a ruling on jurisdiction */
    bool   is_struck;        /* a later DOCKET_STRUCK entry has cancelled this entry */
    /* Court staff typed the entry in; it was not sent by the court's case management system. */
    bool   is_entered;
    bool   has_unreadable_fields; /* some of the entry's stored fields could not be parsed */
    bool   is_from_bank;          /* entered by the bank's staff, not by a court */
    bool   names_paper;           /* a service says which paper it served, even one without a PDF */
    int    trial; /* from 0; each decision that follows an appeal decision begins the next */
    size_t index; /* the entry's position in the stored docket */
    /* What the paper of an appeal decision says (judged/appeal_paper.h). If that contradicts the
     * result and nobody has given a reason, `result` is RESULT_UNKNOWN. */
    enum docket_entry_outcome paper_says;
    bool                      has_result_reason, is_contradicted;
};

struct docket {
    /* The valid entries, in the order of the trial's steps. Entries that were struck out, or voided
     * by a transfer to another court, are left out. */
    struct docket_entry *entries;
    size_t               n;
    struct docket_entry *stored_entries; /* all stored entries, including the cancelled ones */
    size_t               stored_entries_n;
};
/* Loops over the docket's entries that are not cancelled, declaring `e` as a pointer to each. */
#define DOCKET_EACH(e, docket)                                                                     \
    for (const struct docket_entry *e = (docket)->n == 0 ? NULL : (docket)->entries; e != NULL;    \
         e = e + 1 < (docket)->entries + (docket)->n ? e + 1 : NULL)

/* Inserts an entry into d->entries, which must have space for it. The entry normally goes last, but
 * a step that the court reports late is placed where it belongs in the order of a trial. */
void docket_insert_entry(struct docket *d, const struct docket_entry *e);
/* After a case is transferred to another court, marks the first court's hearings and its assignment
 * of a judge as void. Cancelled entries must already have is_struck set. */
void docket_void_entries_obsoleted_by_transfer(struct docket_entry *entries, size_t n);
/* Whether entry `a` has an earlier date than `b`, or the same date and was recorded first. */
bool docket_entry_precedes(const struct docket_entry *a, const struct docket_entry *b);
/* Whether the entry's kind is in `code_mask` (one bit per kind). False if e is NULL. */
bool docket_entry_has_code(const struct docket_entry *e, docket_code_set code_mask);
/* Returns the newest docket entry whose kind is in the bit set `code_mask`, or NULL. Cancelled
 * entries are skipped. Unless `party_number` is 0, the entry must name that party. */
const struct docket_entry *docket_find_last_entry(const struct docket *d, docket_code_set code_mask,
                                                  int party_number);
/* Returns the most recently recorded entry about this party's domicile, or NULL. */
const struct docket_entry *docket_newest_entry_on_party_domicile(const struct docket *d,
                                                                 int                  party_number);

/* Whether the entry is a judgment, at trial or on appeal, or a settlement. A procedural ruling,
 * such as one that freezes assets, does not decide the claim. */
bool        docket_entry_decides_claim(const struct docket_entry *e);
/* Whether the entry is a ruling of either instance that sends the case to another court. False if e
 * is NULL. */
bool        docket_entry_orders_transfer(const struct docket_entry *e);
/* Whether the entry shows that the court has registered an enforcement. The plaintiff's mere
 * application for one has the same code, and does not count. */
bool        docket_entry_starts_enforcement(const struct docket_entry *e);
/* Whether hearing `later` replaces hearing `earlier`. It does if the court announced it on or
 * before the day set for `earlier`. */
bool        docket_hearing_reschedules_earlier(const struct docket_entry *later,
                                               const struct docket_entry *earlier);
bool        docket_is_small_claim(const struct docket *d);
/* Returns the hash of the entry's first file, or "" if it has none or `e` is NULL. */
const char *docket_entry_file_hash(const struct docket_entry *e);
/* Counts the entries of the kinds in the bit set `code_mask`, except cancelled ones. */
size_t      docket_count_entries(const struct docket *d, docket_code_set code_mask);
