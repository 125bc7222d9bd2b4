/* Manages the versions of the six standard agreements that customers accept, such as consents to
 * credit inquiries. One user drafts a version, and another publishes it. */
#pragma once
#include "app/form/input_form.h"
#include "app/privacy/privacy_request_context.h"
#include "compliance/consent_state_machine.h"
#include "store/people/consent_agreement_version.h"

struct all_consent_agreement_versions {
    struct memory_pool                    pool;
    struct consent_agreement_version_list rows; /* All versions, including drafts. */
    struct published_agreement_versions   published;
};
void        all_agreement_versions_fini(struct all_consent_agreement_versions *t);
enum gz_err all_agreement_versions_read(struct db *db, struct all_consent_agreement_versions *out);
/* Returns this version of the agreement, or NULL if it does not exist or is still a draft. */
const struct consent_agreement_version *find_published_agreement_version(
    const struct all_consent_agreement_versions *t, enum agreement a, struct bytes version);
/* Converts a stored version of an agreement and computes its SM3 hash. The hash covers the title,
 * version number, scope, required and optional purposes, receivers and body, joined by line
 * feeds. */
struct agreement_version agreement_version_from_database_row(
    const struct consent_agreement_version *r, struct memory_pool *pool);

/* Adds the fields of an agreement's version to the form, with initial values from
 * `existing_version`. */
void        agreement_add_form_fields(struct form                            *form,
                                      const struct consent_agreement_version *existing_version);
/* Stores the request body as the draft of an agreement's version. It replaces the draft `id`,
 * unless that is 0. */
enum gz_err agreement_save_draft(const struct privacy_request_context *x, int64_t id);
enum gz_err agreement_discard_draft(const struct privacy_request_context *x, int64_t id);

extern const struct form_field agreement_return_fields[];
/* Publishes a draft or returns it to its author. The request body must repeat the text's hash
 * (`sm3`) and start date (`from`) that the reviewer saw. */
enum gz_err agreement_publish_or_reject_draft(const struct privacy_request_context *x, int64_t id,
                                              bool should_publish);

/* Reads the agreement's type from the field `agreement` of the request body. */
enum gz_err agreement_type_from_request(const struct privacy_request_context *x,
                                        enum agreement                       *out);
