#include "host/client_ip_network.h"

#include <arpa/inet.h>
#include <string.h>

/* Maps an IPv4 address into 0:ffff::/32, where no IPv6 network is assigned, so the numbers cannot
 * collide. */
static uint64_t network_id_of_ipv4(const uint8_t address[4])
{
    uint8_t network[8] = {0, 0, 0xff, 0xff};
    memcpy(network + 4, address, 4);
    return read_be64(network);
}

uint64_t client_ip_network_id(struct bytes address)
{
    char            text[INET6_ADDRSTRLEN] = "";
    struct in6_addr a;
    if (address.n == 0 || address.n >= sizeof text) return 0;
    memcpy(text, address.p, address.n);
    if (inet_pton(AF_INET6, text, &a) == 1)
        return IN6_IS_ADDR_V4MAPPED(&a) ? network_id_of_ipv4(a.s6_addr + 12) : read_be64(a.s6_addr);
    text[strcspn(text, ":")] = 0;
    return inet_pton(AF_INET, text, a.s6_addr) == 1 ? network_id_of_ipv4(a.s6_addr) : 0;
}
