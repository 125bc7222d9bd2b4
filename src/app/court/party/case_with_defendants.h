/* The defendants of a suit, with their documents and agents. When each was served, and whether his
 * case is closed, comes from the docket; the rest is stored in separate database tables. */
#pragma once
#include "app/court/defendant_details_in_complaint.h"
#include "app/court/filer_encryption_key.h"
#include "app/court/filing/decoded_suit.h"
#include "app/court/party/defendant_submitted_document.h"
#include "compliance/passwordless_sign_in_state_machine.h"

enum { PARTY_AGENTS_MAX = 2 }; /* LAW 民事诉讼法#61: at most two agents per party */
enum { PARTY_COURT_NAME_SIZE = 256, PARTY_ORDINAL_SIZE = 32 };

/* A defendant's agent, such as a lawyer, whose appointment is not revoked. The appointment may have
 * expired. */
struct party_agent {
    int64_t id;
    enum sign_in_ticket_or_agent_state
                      state; /* AGENT_PENDING: awaits a clerk's approval; AGENT_ACTIVE: approved */
    enum agent_powers powers;
    struct date       until;
    const char       *name, *id_number, *relation;
    const char       *appointed_by; /* the clerk's account; "" if appointed by the defendant */
    json_t           *stored;       /* the stored JSON, which owns this struct's strings */
};

struct case_defendant {
    int                                position; /* 1-based position among the participants */
    const struct filed_party          *participant;
    const char                        *name, *id_number;
    /* The defendant's numbered title, such as 被告二 (second defendant), or just 被告 if he is the
     * only one. */
    char                               numbered_label[PARTY_ORDINAL_SIZE];
    bool                               is_served;
    /* The defendant's deadlines after service; valid only if is_served */
    struct defendant_case_status       service_status;
    /* The defendant's state machine (defendant_handle_event). It holds his procedural state, his
     * deadlines, and which steps of the proceedings he has agreed to conduct online. */
    struct defendant_litigation_status machine;
    /* The defendant's documents, oldest first, except replaced and withdrawn ones */
    struct submitted_document         *papers;
    size_t                             papers_n;
    uint64_t                           files_size; /* total size of all files ever submitted */
    /* The number of the defendant's exhibits, including withdrawn ones */
    int                                exhibits_n;
    struct party_agent                 agents[PARTY_AGENTS_MAX];
    size_t                             agents_n;
};

/* A loaded suit with all its defendants. The struct points into itself, so it must not be
 * copied. */
struct case_with_defendants {
    struct court_staff_context
                           desk; /* the caller's user, time and database, plus the suit's filer */
    struct court_filer     filer;
    struct filing_row      suit;
    struct decoded_suit    decoded;
    char                   court_name[PARTY_COURT_NAME_SIZE];
    /* The defendants, in the order of the suit's participants. One whom the plaintiff has dropped
     * stays listed, as DEFENDANT_CLOSED. */
    struct case_defendant *defendants;
    size_t                 defendants_n;
};
/* Loads a suit with its defendants. The caller has checked that the user may access it. A user of
 * the appellate court gets only the defendants' documents that were forwarded to the plaintiff, and
 * their confirmations of address. */
enum gz_err case_with_defendants_load(struct case_with_defendants      *c,
                                      const struct court_staff_context *d, int64_t suit_id);
void        case_with_defendants_fini(
    struct case_with_defendants *c); /* Frees its contents. Use with DEFER. */
/* Replaces the court context (user, time, database session) of an already loaded case. */
void case_set_user_time_and_database(struct case_with_defendants      *c,
                                     const struct court_staff_context *d);

/* Whether the suit is pending or may still be appealed. Until it ends, agents can be appointed. */
bool case_is_pending_or_appealable(const struct case_with_defendants *c);

/* Returns the defendant at this position among the participants, or NULL. The functions below that
 * look up his documents also return NULL if nothing is found. */
struct case_defendant *case_defendant_at_position(const struct case_with_defendants *c,
                                                  int64_t                            position);

const struct submitted_document *defendant_document_by_number(const struct case_defendant *d,
                                                              int64_t                      number);
/* Returns the defendant's newest answer. */
const struct submitted_document *defendant_newest_answer(const struct case_defendant *d);
/* Returns the defendant's newest confirmation of address. */
const struct submitted_document *defendant_newest_address_confirmation(
    const struct case_defendant *d);

/* Builds the JSON summary for the top of a case's web page. It includes the case's change counters,
 * by which the page can tell after a lost connection whether its last action took effect. */
enum gz_err case_page_header_json(const struct case_with_defendants *c, json_t **out);
/* Returns the case data needed for this defendant's statement of defence and other PDFs: the
 * filing, the court's name and the case number. */
struct filed_suit_defendant_view case_data_for_defence_form(const struct case_with_defendants *c,
                                                            int party_position);
/* Stores which steps of the proceedings the defendant conducts online, increments the case's change
 * counter, and writes the action to the audit trail. Call inside a transaction. */
enum gz_err case_store_defendant_online_consents(const struct case_with_defendants *c,
                                                 const struct case_defendant       *d,
                                                 const char                        *action);

/* Adds or updates a defendant's document. `removed_ms` is 0 unless the document is being removed.
 * Call inside a transaction. */
enum gz_err case_store_defendant_document(const struct case_with_defendants *c, int party_position,
                                          const struct submitted_document *p, int64_t removed_ms);

/* These two functions encrypt and decrypt a JSON value with the key of the suit's filer. The
 * ciphertext is bound to the suit, to `purpose` and to the party's position. */
enum gz_err case_encrypt_party_json(const struct case_with_defendants *c, const char *purpose,
                                    int party_position, const json_t *value, struct buf *out);
enum gz_err case_decrypt_party_json(const struct case_with_defendants *c, const char *purpose,
                                    int party_position, struct bytes ciphertext, json_t **out);
