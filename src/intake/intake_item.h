/* One loan event on its way in, whatever door it came through: a row of a batch file, a line of
 * JSON, a call of the push API. It has either all its values, or all that is wrong with it. */
#pragma once
#include "intake/catalog.h"

#define INTAKE_ORIGINAL_MAX (UINT64_C(2) << 30) /* bytes */

enum {
    INTAKE_IN_MEMORY_MAX = 1024 * 1024, /* bytes of an original that is a file or comes in parts */
    INTAKE_DEFECTS_MAX = 256,           /* of an item; what is over it is not listed */
    INTAKE_NOTICES_MAX = 32,            /* likewise */
    INTAKE_EVENT_NUMBER_MAX = 64,
    INTAKE_SOURCE_MAX = 64,  /* as the retry key holds both */
    INTAKE_MATTER_MAX = 128, /* characters of the bank's own number of a loan */
    INTAKE_HINT_SIZE = 256,
};

/* What is wrong with an item, or what somebody should look at. hint says what to do, in Chinese,
 * and never repeats the value. */
struct intake_defect {
    unsigned     line;   /* of the file, from 1; 0 where there are no lines */
    struct bytes column; /* where it stands: header text, XML path or JSON pointer */
    struct bytes field;  /* name; both empty where it concerns the whole item */
    const char  *code;   /* stable: required, charset, columns, check_digit, money, date, … */
    const char  *hint;
    struct bytes event_number; /* of the row, where it has a good one and somebody is told */
};
struct blob_draft;
/* A large original that nobody has read yet. */
struct original_file {
    int      fd; /* -1: none */
    uint64_t size;
};
/* A field of the record to be made. */
struct intake_value {
    const struct kind_field *field;
    struct bytes json;      /* the disclosure's value; of a file without its digests: empty */
    struct bytes file_name; /* of a FIELD_FILE: as the disclosure gives it (no folder) */
    const char  *media_type;
    /* Its content is one of three: a large one is first a file, as long as the item of
     * batch_file_next, and then sealed (seal_originals.h). */
    struct bytes original;
    const struct original_file *file;
    struct blob_draft          *sealed;
    bool constant; /* told by the mapping and not by the source: no part of what it has sent */
};
/* Borrows everything from whoever read it. */
struct intake_item {
    unsigned             line;   /* 0 where there are no lines */
    struct bytes         source; /* with event_number the retry key */
    const struct kind   *kind;
    struct bytes         event_number, matter; /* empty where they have a defect */
    struct bytes         corrects; /* event number of the same source's item that this one corrects;
                                      empty: none. It then has a value of the field `reason`. */
    /* Its evidence number, where something that was signed before names it. Such an item is
     * recorded as it is: nothing is derived. Empty: it gets one. */
    struct bytes         id;
    /* People wrote it: the value of a correction is read as they mean it. */
    bool                 is_typed;
    size_t               values_n;
    struct intake_value *values; /* in the order of the kind's fields; empty ones are left out */
    size_t               defects_n;
    struct intake_defect *defects; /* any: the item must not be recorded */
    size_t                notices_n;
    struct intake_defect *notices; /* it may be true and is recorded; whoever sent it is told */
};

/* What became of an item without defects. */
enum intake_result {
    INTAKE_ACCEPTED,
    INTAKE_REPEATED, /* source and event number are recorded with this very content */
    INTAKE_CONFLICT, /* they are recorded with another */
    INTAKE_REFUSED,  /* right in itself, and not to be recorded as things stand */
};
/* Which record an item became, or is. */
struct intake_record {
    char        uuid[ENTRY_ID_SIZE + 1];
    struct hash fingerprint;
    int64_t     received_ms;
};
/* What its sender should look at in the contract number of an item that is recorded. */
struct loan_doubts {
    bool is_other_typing; /* its loan is known by the same number, typed otherwise */
    bool is_alike;        /* no contract has it, but one has a number that is alike */
};
struct intake_answer {
    enum intake_result   result;
    int64_t              record_id; /* the new record, or the one that was there; 0: none */
    struct intake_record record;    /* of INTAKE_ACCEPTED */
    struct loan_doubts   doubts;    /* likewise */
    const char          *code; /* of a conflict or refusal: stable (conflict, corrects, consent) */
    char                 hint[INTAKE_HINT_SIZE]; /* what to do, in Chinese, never personal */
};
