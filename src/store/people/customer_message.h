/* The queue of messages for customers, which a job sends to the bank's app (docs/api/app.md). A
 * message has a fixed text and a link, so it cannot carry a name or an amount. */
#pragma once
#include "base/time.h"
#include "store/people/person_loan.h"

/* These numbers are stored in the database, so add new kinds only at the end. */
enum customer_message_kind {
    MESSAGE_INSTALMENT = 1,
    MESSAGE_SUIT_SERVED,
    MESSAGE_DEFENCE_DUE,
    MESSAGE_HEARING,
    MESSAGE_APPEAL_DUE,
    MESSAGE_SETTLEMENT_OFFER,
    MESSAGE_REQUEST_ANSWERED,
    MESSAGE_COMPLAINT,
    MESSAGE_COMPENSATION,
    MESSAGE_INCIDENT,
    MESSAGE_SERVICE_ENDS,
    MESSAGE_AGREEMENT_CHANGED,
    MESSAGE_SETTLEMENT_CHANGED,
};
enum { CUSTOMER_MESSAGE_TEXT_SIZE = 256 };

struct customer_message {
    int64_t                    id;
    uint8_t                    person_hash[PERSON_HASH_SIZE];
    enum customer_message_kind kind;
    /* The page that the message links to, such as /phone/loans/ID. */
    char                       link[CUSTOMER_MESSAGE_TEXT_SIZE];
    /* Identifies the event that caused the message, so that the same message is not queued
     * twice. */
    char                       dedup_key[CUSTOMER_MESSAGE_TEXT_SIZE];
    int64_t                    created_s, expires_s; /* The message is not sent after expires_s. */
    int64_t                    tries;
};

/* Queues a message for a customer, which expires after a week. A second message with the same
 * person, kind and dedup_key is ignored for 30 days. All functions that write require a
 * transaction. */
enum gz_err customer_message_add(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                 enum customer_message_kind kind, const char *link,
                                 const char *dedup_key, struct time now);
enum gz_err customer_message_add_for_all_customers(struct db *db, enum customer_message_kind kind,
                                                   const char *link, const char *dedup_key,
                                                   struct time now);
enum gz_err customer_message_insert(struct db *db, const struct customer_message *m);

/* Returns the next message to send. GZ_MISSING: no message is due. */
enum gz_err customer_message_next_due(struct db *db, struct time now, struct customer_message *out);
/* Returns GZ_OK if a message of this kind, sent or not, is stored for the person, and otherwise
 * GZ_MISSING. */
enum gz_err customer_message_check_exists(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                          enum customer_message_kind kind);
/* Counts an attempt to send a message, and schedules the next. A next_attempt_s of 0 means no
 * further attempt. */
enum gz_err customer_message_record_attempt(struct db *db, int64_t id, int64_t next_attempt_s);
/* Removes a message whose reason no longer applies, so that it can be queued again later. */
enum gz_err customer_message_remove(struct db *db, int64_t id);
/* Deletes the messages that are older than 30 days, in its own transaction. */
enum gz_err customer_messages_delete_old(struct db *db, struct time now);
/* Deletes the messages of this loan's customers who have no other loan. Call it before
 * person_loan_remove. */
enum gz_err customer_messages_forget(struct db *db, int64_t matter_id);
/* Advances *matter_id to the next loan that has a borrower, guarantor or other participant in the
 * table of persons' loans (person_loan.h). GZ_MISSING: none is left. */
enum gz_err next_loan_id_in_person_index(struct db *db, int64_t *matter_id);
