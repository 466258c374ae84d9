/** Shows the interactive API documentation. Its requests can use a session that was started on the page `/`. */
SwaggerUIBundle({ url: 'v1/openapi.json', dom_id: '#api', deepLinking: true, docExpansion: 'none' });
