#include "app/litigation/suit/suit_to_record_field_map.h"

const struct suit_field_source_in_record contract_origins[] = {
    {"no", "contract_no"},
    {"signed_on", "occurred_at"},
    {"place", "channel"},
    {"amount", "amount"},
    {"from", "term.start"},
    {"to", "term.end"},
    {"method", "repayment_method"},
    {"bp", "rate_bp"},
    {"clauses/acceleration", "clause.acceleration"},
    {"clauses/costs", "clause.costs"},
    {"clauses/service", "clause.service"}};

const struct suit_field_source_in_record party_origins[] = {{"name", "name"},
                                                            {"id_number", "id_number"},
                                                            {"credit_code", "credit_code"},
                                                            {"people", "people"},
                                                            {"address", "address"},
                                                            {"phone", "phone"},
                                                            {"service_address", "service_address"},
                                                            {"head/name", "person.name"},
                                                            {"head/phone", "phone"},
                                                            {"operator/name", "person.name"},
                                                            {"operator/id_number", "id_number"},
                                                            {"operator/people", "people"},
                                                            {"operator/address", "address"}};
