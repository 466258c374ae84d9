/** Shows the interactive API documentation. Its requests can use the session from signing in at `/`. */
SwaggerUIBundle({ url: 'v1/openapi.json', dom_id: '#api', deepLinking: true, docExpansion: 'none' });
