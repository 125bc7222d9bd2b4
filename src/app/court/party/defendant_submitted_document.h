/* A document that a defendant has submitted: its content, and how it is read from a form. Each
 * document has one file: a PDF generated from the defendant's input, his own evidence, or the
 * clerk's scan. */
#pragma once
#include <jansson.h>

#include "app/court/answer/defence_pdf.h"
#include "app/form/input_form.h"
#include "base/money.h"
#include "compliance/defendant_state_machine.h"
#include "core/entry.h"
#include "store/court/filing_file_upload.h"

enum party_request_kind {
    REQUEST_APPRAISAL,
    REQUEST_POSTPONEMENT,
    REQUEST_WITNESS,
    REQUEST_COLLECT_EVIDENCE, /* asks the court to collect evidence */
};

/* The decoded content of a defendant's document. The texts and lists are borrowed from `json`. An
 * absent text is "". */
struct submitted_document_content {
    /* The document's content as stored, in JSON. */
    const json_t           *json;
    /* The defendant's reasons; for an exhibit, what it is meant to prove */
    const char             *text;
    /* If the document is an exhibit: the name that the defendant gave it */
    const char             *name;
    /* For an exhibit: the keys of the allegations that it concerns, or NULL */
    const json_t           *complaint_rows;
    const json_t           *answer; /* the answer to the complaint; NULL if it is only a scan */
    /* The number of the plaintiff's item of evidence that the document concerns, or 0. */
    int64_t                 evidence_item;
    /* For an objection to evidence: its grounds, as a bit set indexed by enum
     * evidence_dispute_point. */
    unsigned                dispute_grounds;
    enum party_request_kind request_kind; /* for a request: what the defendant asks for */
    /* For a settlement offer with instalments: the number of months. Otherwise 0. */
    int                     months;
    struct money            monthly;
    struct defence_contact  contact; /* for a confirmation of address */
    /* For a reply to the plaintiff's request for a mediation statement (调解书): the request's
     * reference, whether the defendant agrees, and whether he said so in court. */
    const char             *request;
    bool                    agrees, is_in_court;
    /* For an appeal: what the defendant asks of the higher court, and the kind of decision that he
     * attacks (appeal_target_name). */
    const char             *relief, *against;
};

enum { EXHIBIT_LABEL_SIZE = 64 };

struct submitted_document {
    /* The document's number, kind, hash and flags, as the defendant's state machine sees them. */
    struct defendant_document         machine_state;
    struct submitted_document_content content;
    struct upload                     file;
    /* When the court received the document, and when it forwarded it to the plaintiff, if at
     * all. */
    struct time                       received_at, sent_at;
    /* for an exhibit: its label, such as 被告二证据1 (second defendant, exhibit 1) */
    char                              exhibit[EXHIBIT_LABEL_SIZE];
    bool        is_shared;           /* the clerk has shared it with the co-defendants */
    bool        is_hard_copy;        /* a hard copy that the clerk entered */
    bool        is_certificate;      /* the file is a verified certificate of the loan */
    bool        is_by_general_agent; /* submitted by an agent who may not admit claims */
    const char *submitted_by;        /* the name of the defendant, agent or clerk */
    /* the receipt that the court signed for the document */
    const char *receipt;
    /* the judge's reason for deciding a request or appeal */
    const char *reason;
    /* The ID under which the court's receipt for this document is recorded on the chain. */
    char        receipt_id[ENTRY_ID_SIZE + 1];
    /* The ID under which the defendant's exhibit is recorded on the chain, or "". */
    char        exhibit_id[ENTRY_ID_SIZE + 1];
    /* If the defendant deposited the file before the suit (evidence_deposited_before_suit.h), the
     * deposit's ID. Otherwise 0. */
    int64_t     deposit_id;
    json_t     *stored; /* the stored JSON, which owns this struct's strings */
};

extern const struct form_choice online_step_choices[]; /* indexed by enum online_litigation_step */

/* Returns the API code of a kind of defendant's document, such as "answer". */
const char *defendant_document_kind_name(enum defendant_document_kind kind);
const char *defendant_document_kind_label(
    enum defendant_document_kind kind); /* the kind's name in Chinese */
const char *party_request_kind_label(
    enum party_request_kind request_kind); /* the kind's name in Chinese */
/* Returns the Chinese label of a ground for objecting to evidence. */
const char *dispute_point_label(enum evidence_dispute_point point);
/* Returns the API code of a procedural step that can be done online, such as "hearing". */
const char *online_litigation_step_code(enum online_litigation_step step);
/* The Chinese name of a procedural step that can be done online. */
const char *online_litigation_step_label(enum online_litigation_step step);
const char *online_litigation_consent_code(
    enum online_litigation_consent
        consent); /* The API code of a party's consent to acting online, such as "on" or "off". */

/* Parses the fields of a defendant's document from a request body into new JSON. The rows of an
 * answer to the complaint are not parsed here. Reasons are optional if is_on_paper is set, because
 * the scan contains them. GZ_MALFORMED: *why names every wrong field. */
enum gz_err submitted_document_parse_form(enum defendant_document_kind kind, const json_t *body,
                                          bool is_on_paper, json_t **out, struct buf *why);
struct submitted_document_content submitted_document_content_decode(const json_t *json);

/* Whether the document is a confirmation of an address outside the mainland. */
bool        document_gives_address_outside_mainland(const struct submitted_document *p);
/* Returns the clerk's deadline for forwarding the document. */
struct date submitted_document_forward_deadline(const struct submitted_document *p);
/* Returns the document's Chinese title as a new string, such as 证据：转账截图 (exhibit:
 * screenshot). */
json_t     *submitted_document_title(const struct submitted_document *p);
/* Returns the document's title, with an exhibit's label in front, as in 被告二证据1：转账截图. */
json_t     *submitted_document_labelled_title(const struct submitted_document *p);
/* Returns the defendant's document as a new JSON object for the web page. The result of verifying
 * its file is not included. */
json_t     *submitted_document_json(const struct submitted_document *p);
